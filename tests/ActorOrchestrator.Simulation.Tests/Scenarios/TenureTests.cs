using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: what a reactor has started ends before another process takes over, and no reactor holds a hand-over up.
/// Method: whole members in virtual time, with reactors that commit all the time and note how they end.
/// </summary>
public sealed class TenureTests
{
    private readonly List<Worker> _workers = [];
    private Func<Task> _disposal = () => Task.CompletedTask;

    [Theory]
    [InlineData(ReactorScope.Owner)]
    [InlineData(ReactorScope.Member)]
    public async Task A_reactor_that_is_cut_off_in_a_commit_ends_before_its_key_does(ReactorScope scope)
    {
        await using TestCluster cluster = await StartAsync(scope);
        Worker old = _workers[0];
        EtcdKey written = App.Numbers.At(old.First.MemberId).Key;
        long before = cluster.Find(written)!.ModRevision;

        // The store has applied it, and the answer is on its way.
        await cluster.RunUntilAsync(() => cluster.Find(written)!.ModRevision > before);
        await cluster.IsolateAsync(MemberOf(cluster, old));
        await cluster.RunUntilAsync(() => cluster.Find(old.First.Fence!.Key) is null);

        Assert.Equal((true, false, true), (old.First.Lost.IsCancellationRequested, old.First.MayAct(), old.HasEnded));
        Assert.Contains(cluster.Log, line => $"{line}".Contains("AO-SES-1502", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_process_that_stood_still_may_not_act_before_any_timer_fires_and_blames_itself()
    {
        await using TestCluster cluster = await StartAsync(ReactorScope.Owner);
        Worker old = _workers[0];
        TestMember member = MemberOf(cluster, old);
        Assert.True(old.First.MayAct());

        await cluster.PauseAsync(member);
        await cluster.RunUntilAsync(() => _workers.Count == 2);
        Assert.False(old.First.MayAct());
        await cluster.ResumeAsync(member);
        await cluster.RunUntilAsync(() => old.HasEnded);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));

        OrchestratorEvent.SessionLost lost = Assert.Single(member.Events.OfType<OrchestratorEvent.SessionLost>());
        Assert.Equal("AO-SES-1506", lost.Code);
        Assert.StartsWith("this process stood still for ", lost.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_leader_that_resigns_keeps_its_key_until_its_reactor_is_disposed_of()
    {
        await using TestCluster cluster = await StartAsync(ReactorScope.Owner);
        _disposal = () => Task.Delay(TimeSpan.FromSeconds(3), cluster.Time);

        Task<IResignReply> resigned = MemberOf(cluster, _workers[0]).Send(new Resign("a test"));
        await cluster.RunUntilAsync(() => _workers.Count == 2);

        Assert.True(_workers[0].HasEnded);
        Assert.IsType<Resigned>(await resigned);
    }

    [Fact]
    public async Task Resign_ends_though_the_reactor_does_not_and_the_process_stays_out_until_it_has()
    {
        await using TestCluster cluster = await StartAsync(ReactorScope.Owner);
        var released = new TaskCompletionSource();
        _disposal = () => released.Task;
        TestMember old = MemberOf(cluster, _workers[0]);

        Assert.IsType<Resigned>(await old.AskAsync(new Resign("a test")));
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal("AO-REA-2503", Assert.Single((await old.AskAsync(new GetStatus())).Troubles).Code);
        Assert.NotEqual(old, Assert.Single(cluster.Queue()));
        cluster.Time.Inside(released.SetResult);
        await cluster.RunUntilAsync(() => cluster.Queue().Length == 2);
        Assert.Empty((await old.AskAsync(new GetStatus())).Troubles);
    }

    [Fact]
    public async Task A_member_whose_reactor_hangs_is_no_member_until_it_returns()
    {
        await using TestCluster cluster = await StartAsync(ReactorScope.Member);
        var released = new TaskCompletionSource();
        _disposal = () => released.Task;
        Worker old = _workers[0];

        await cluster.LoseSessionAsync(MemberOf(cluster, old));
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Null(cluster.Find(old.First.Fence!.Key));
        Assert.Equal(2, _workers.Count);
        cluster.Time.Inside(released.SetResult);
        await cluster.RunUntilAsync(() => _workers.Count == 3);
        Assert.Equal(old.First.MemberId, _workers[2].First.MemberId);
    }

    private static TestMember MemberOf(TestCluster cluster, Worker worker) =>
        cluster.Members.Single(member => member.Name.Equals(worker.First.MemberId, StringComparison.Ordinal));

    private async Task<TestCluster> StartAsync(ReactorScope scope)
    {
        TestCluster cluster = await TestCluster.StartAsync(
            members: 2, configure: o => o.AddReactor("app", App.Prefix, () => new Worker(this), scope));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(2));
        return cluster;
    }

    private sealed class Worker(TenureTests test) : IReactor, IAsyncDisposable
    {
        public TickContext First { get; private set; } = null!;

        public bool HasEnded { get; private set; }

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            if (First is null)
            {
                First = context;
                test._workers.Add(this);
            }

            return TickResult.Commit(PatchGroup.Named("second")
                .Mutate(App.Numbers, context.MemberId, _ => Patch.Set(context.Now.ToUnixTimeSeconds())));
        }

        public async ValueTask DisposeAsync()
        {
            await test._disposal().ConfigureAwait(false);
            HasEnded = true;
        }
    }
}

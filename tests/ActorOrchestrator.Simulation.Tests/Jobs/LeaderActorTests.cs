using ActorOrchestrator.Activations;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;
using Akka.Actor;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: a leader actor that keeps failing is tried elsewhere, and the leadership comes to rest where most can run.
/// Method: processes join in order, in virtual time. Then the actor "billing" or "audit" breaks on some of them.
/// </summary>
public sealed class LeaderActorTests : IDisposable
{
    private readonly List<SimulatedProcess> _processes = [];
    private readonly HashSet<string> _broken = new(StringComparer.Ordinal);
    private readonly List<IJob> _starts = [];
    private ModelEtcd _etcd = new(new ModelEtcdOptions { HistoryMax = 0 });

    private string Leader => _processes.Single(process => !process.IsDead && process.Board.IsLeader).Name;

    /// <summary>The process of each leadership term in which an actor has started.</summary>
    private string Terms => string.Join(' ', _starts.DistinctBy(job => job.Token).Select(job => job.MemberId));

    [Fact]
    public void The_third_failure_in_a_row_moves_the_actor_to_a_healthy_process()
    {
        Add("a", "billing");
        Add("b", "billing");

        Break("billing@a");

        Assert.Equal(["a", "a", "a", "b"], _starts.Select(job => job.MemberId), StringComparer.Ordinal);
    }

    [Fact]
    public void An_actor_that_fails_everywhere_is_tried_once_on_each_process_and_then_ever_more_rarely()
    {
        Add("a", "billing", "audit");
        Add("b", "billing", "audit");
        Add("c", "billing", "audit");

        Break("billing@a", "billing@b", "billing@c");
        Assert.Equal("a b c", Terms);

        _etcd.Time.Advance(TimeSpan.FromHours(2));
        Assert.InRange(Terms.Split(' ').Length, 4, 12);
        Assert.Single(_starts, job => job is { Id: "audit", IsHeld: true, Stopping.IsCancellationRequested: false });
    }

    [Fact]
    public void A_process_that_has_been_repaired_gets_another_try()
    {
        Add("a", "billing");
        Add("b", "billing");
        Break("billing@a", "billing@b");

        _broken.Remove("billing@a");
        _etcd.Time.Advance(TimeSpan.FromMinutes(30));

        Assert.Equal("a b a", Terms);
    }

    [Theory]
    [InlineData(false, "b")]
    [InlineData(true, "a")]
    public void A_lone_leader_stays_and_gives_way_to_a_new_process_only_while_it_fails(bool recovers, string leader)
    {
        Add("a", "billing");
        Break("billing@a");
        Assert.Equal("a", Terms);

        _broken.RemoveWhere(_ => recovers);
        _etcd.Time.Advance(TimeSpan.FromMinutes(3));
        Add("b", "billing");

        Assert.Equal(leader, Leader);
    }

    [Fact]
    public void The_leadership_returns_from_a_process_on_which_a_healthy_actor_fails_too()
    {
        Add("a", "billing", "audit");
        Add("b", "billing", "audit");

        Break("billing@a", "billing@b", "audit@b");

        Assert.Equal("a b a", Terms);
    }

    [Fact]
    public void The_leadership_passes_through_a_process_that_lacks_an_actor()
    {
        Add("a", "billing", "audit");
        Add("b", "billing");
        Break("billing@a");
        Assert.Equal("a", Terms);

        Add("c", "billing", "audit");

        Assert.Equal("c", Leader);
    }

    [Theory]
    [InlineData("billing", "audit")]
    [InlineData("billing", "other", "reactor")]
    [InlineData("reactor")]
    public void The_leader_stays_if_the_next_candidate_would_keep_the_leadership_and_run_less(params string[] next)
    {
        Add("a", "billing", "audit", "reactor");
        Add("b", next);
        Add("c", "billing", "audit", "reactor");

        Break("billing@a");

        Assert.Equal(("a", "a"), (Leader, Terms));
    }

    [Fact]
    public void A_lone_process_that_stores_its_offer_late_does_not_report_that_the_leader_lacks_its_actor()
    {
        Inject("/app/__ao__/jobs/plan/offer/a", new Fault.Delay(TimeSpan.FromSeconds(4)));

        AssertNeverUncovered(Start("a", "billing"));
    }

    [Fact]
    public void A_leader_whose_offer_is_seen_to_expire_first_is_not_reported_to_lack_the_actor()
    {
        Inject("/app/__ao__/owner", new Fault.WatchDelay(TimeSpan.FromMilliseconds(500)));
        Add("a", "billing");

        _processes[0].Kill();

        AssertNeverUncovered(Start("b", "billing"));
    }

    [Fact]
    public async Task A_message_waits_for_a_singleton_that_its_process_has_not_stored_yet()
    {
        Inject("/app/__ao__/jobs/plan/spec/one/one", new Fault.Delay(TimeSpan.FromSeconds(1)));
        var options = new OrchestratorOptions();
        SimulatedProcess process = Start("a", options.AddSingleton<ReceiveActor>("one").AddMessage<long>());
        Task? sent = null;

        _etcd.Time.Inside(() => { sent = process.Jobs<Akka.NotUsed>().SendAsync("one", 1L); });
        _etcd.Time.Advance(TimeSpan.FromSeconds(30));

        await RealTime.Expect(sent!, "the message is accepted");
    }

    public void Dispose() => _processes.ForEach(process => process.Dispose());

    private void Inject(string prefix, Fault fault) => _etcd = new ModelEtcd(new ModelEtcdOptions
    {
        Faults = FaultPlan.None.With(new FaultTrigger.Chance(1), fault, new FaultMatch(KeyPrefix: prefix)),
    });

    private void AssertNeverUncovered(SimulatedProcess process)
    {
        for (int step = 0; step < 200; step++)
        {
            _etcd.Time.Advance(TimeSpan.FromMilliseconds(100));
            Assert.DoesNotContain(process.Setting.Jobs.Troubles, trouble => trouble.Code is "AO-JOB-0317");
        }

        Assert.Equal(process.Name, Leader);
    }

    private void Break(params string[] actors)
    {
        _broken.UnionWith(actors);
        _etcd.Time.Advance(TimeSpan.FromMinutes(5));
    }

    private void Add(string name, params string[] parts)
    {
        Start(name, parts);
        _etcd.Time.Advance(TimeSpan.FromSeconds(5));
    }

    private SimulatedProcess Start(string name, params string[] parts)
    {
        var options = new OrchestratorOptions();
        foreach (string part in parts)
        {
            if (part is "reactor")
            {
                options.AddReactor(part, KeyPrefix.Of("/app"), () => new IdleReactor());
            }
            else
            {
                options.AddLeaderActor<ReceiveActor>(part);
            }
        }

        return Start(name, options);
    }

    private SimulatedProcess Start(string name, OrchestratorOptions options)
    {
        options.Advanced.Root = KeyPrefix.Of("/app");
        _etcd.Time.Inside(() =>
        {
            var process = new SimulatedProcess(_etcd, name, _processes.Count, options);
            process.Loops.Wrap = spec => spec is JobActorSpec actor ? StandIn(actor.Job()) : spec;
            _processes.Add(process);
        });
        return _processes[^1];
    }

    private CounterLoop.Spec StandIn(IJob job)
    {
        _starts.Add(job);
        return new(carrier => new BreakableLoop(carrier, () => _broken.Contains($"{job.Id}@{job.MemberId}")));
    }

    private sealed class IdleReactor : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Nothing;
    }

    private sealed class BreakableLoop(ICarrier carrier, Func<bool> isBroken) : Loop
    {
        public override void Begin() => Work();

        public override bool Handle(object message, IPeer sender)
        {
            if (message is WorkDue)
            {
                Work();
            }
            else
            {
                carrier.Stop(carrier.Self);
            }

            return true;
        }

        private void Work()
        {
            if (isBroken())
            {
                throw new InvalidOperationException("boom");
            }

            carrier.Remind<WorkDue>(TimeSpan.FromSeconds(5));
        }

        private sealed record WorkDue : IInnerMessage;
    }
}

using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Hosting;
using Akka.Remote.Hosting;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Cluster.Tests.Owning;

/// <summary>
/// Goal: the leader answers from every node, and every command gets an answer that says what became of it.
/// Method: orchestrators in actor systems with Akka.Remote, whose reactors note the inputs that they get.
/// </summary>
public sealed class OwnerProxyTests : Scene
{
    private readonly ConcurrentQueue<(string Member, object Input)> _inputs = [];

    [Fact]
    public async Task Every_command_that_travels_is_answered_by_the_leader()
    {
        await LeaderAsync("a");
        IActorRef owner = OwnerOf(await MemberAsync("b"));

        OrchestratorStatus status = await AskAsync(owner, new GetStatus());

        Assert.Equal(("a", true, 2), (status.MemberId, status.IsLeader, status.Trees.Length));
        Assert.Equal(status.Leader, Assert.IsType<LeaderIs>(await AskAsync(owner, new GetLeader())).Leader);
        Assert.Equal(new Paused(Already: false), await AskAsync(owner, new PauseTicks("notes")));
        Assert.Equal(WaitReason.Paused, Assert.IsType<Explanation>(await AskAsync(owner, new Explain("notes"))).Reason);
        Assert.IsType<TickDeferred>(await AskAsync(owner, new TickNow("notes")));
        Assert.Equal(new Resumed(Already: false), await AskAsync(owner, new ResumeTicks("notes")));
        Assert.IsType<Resynced>(await AskAsync(owner, new Resync("notes")));
        Assert.Empty(Assert.IsType<QuarantineIs>(await AskAsync(owner, new GetQuarantine("notes"))).Keys);
        Assert.Equal(new Released(0), await AskAsync(owner, new ReleaseQuarantine(Reactor: "notes")));
        Assert.Equal("AO-ORC-0104", Assert.IsType<Refused>(await AskAsync(owner, new Explain("none"))).Code);
        Assert.IsType<Resigned>(await AskAsync(owner, new Resign("test")));
        Assert.Equal("b", (await AskAsync(owner, new GetStatus())).MemberId);
    }

    [Fact]
    public async Task Inputs_wait_for_a_leader_and_arrive_once_in_their_order_from_a_node_without_the_orchestrator()
    {
        Node front = await FrontAsync(_ => { });
        using var meters = new Meters(front);
        Order[] orders = [.. Enumerable.Range(0, 200).Select(number => new Order(number, "tea"))];
        Task<IInputReply>[] replies =
            [.. orders.Select(order => AskAsync(OwnerOf(front), new SendInput(order, "notes")))];

        await MemberAsync("a");

        Assert.All(await Task.WhenAll(replies), reply => Assert.IsType<InputAccepted>(reply));
        await RealTime.UntilAsync(() => _inputs.Count >= orders.Length);
        Assert.Equal(orders.Select(order => ("a", (object)order)), _inputs);
        Assert.Equal((0, 200), (meters["owner.pending"], meters["owner.commands answered"]));
    }

    [Fact]
    public async Task What_cannot_travel_is_refused_although_there_is_no_leader_to_wait_for()
    {
        IActorRef owner = OwnerOf(await FrontAsync(proxy => proxy.Timeout = TimeSpan.FromMinutes(10)));

        object[] refused =
        [
            await AskAsync(owner, new Submit([])), await AskAsync(owner, new GetSnapshot()),
            await AskAsync(owner, new SendInput(new string('x', 200_000))),
            await AskAsync(owner, new SendInput(new Sour())),
        ];
        Exception evict = await Assert.ThrowsAsync<InvalidOperationException>(() => AskAsync(owner, new Evict("test")));
        Exception bare = await Assert.ThrowsAsync<InvalidOperationException>(() => owner.Ask<object>("tea"));

        Assert.All(refused, reply => Assert.Equal("AO-CLU-0230", Assert.IsType<Refused>(reply).Code));
        Assert.Contains("maximum-frame-size", $"{refused[2]}", StringComparison.Ordinal);
        Assert.Contains("specific to one member", evict.Message, StringComparison.Ordinal);
        Assert.Contains("new SendInput(message)", bare.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_full_buffer_and_a_missing_leader_are_refusals_and_are_logged_if_there_is_no_sender()
    {
        Node front = await FrontAsync(proxy => (proxy.BufferSize, proxy.Timeout) = (2, TimeSpan.FromSeconds(1)));

        OwnerOf(front).Tell(new SendInput("told"), ActorRefs.NoSender);
        IInputReply[] replies = await Task.WhenAll(
            AskAsync(OwnerOf(front), new SendInput("waits")), AskAsync(OwnerOf(front), new SendInput("too many")));

        Assert.Equal(
            [
                new Refused("AO-CLU-0231", "SendInput was not sent to shop: there is no leader."),
                new Refused("AO-CLU-0231", "SendInput was not sent to shop: 2 commands are waiting already."),
            ],
            replies);
        await front.LoggedAsync("that has no sender has failed");
    }

    [Fact]
    public async Task An_input_to_a_leader_that_vanishes_has_an_unknown_outcome_and_is_not_repeated()
    {
        await using var network = new PeerProxy(2);
        Node leader = await LeaderAsync("a", network.HoconOf(0));
        IActorRef owner = OwnerOf(await MemberAsync("b", network.HoconOf(1)));
        await AskAsync(owner, new SendInput("first", "notes"));

        network.Cut(0);
        Task<IInputReply> lost = AskAsync(owner, new SendInput("lost", "notes"));
        Task<OrchestratorStatus> read = AskAsync(owner, new GetStatus());
        await leader.Get<IOrchestrator>().AskAsync(new Evict("test"));

        Assert.Equal("AO-CLU-0232", Assert.IsType<InputOutcomeUnknown>(await lost).Code);
        Assert.Equal("b", (await read).MemberId);
        await AskAsync(owner, new SendInput("last", "notes"));
        await RealTime.UntilAsync(() => _inputs.Contains(("b", "last")));
        Assert.DoesNotContain(("b", "lost"), _inputs);
        network.Heal();
    }

    [Fact]
    public async Task Without_remoting_the_own_process_answers_and_others_are_told_why_not()
    {
        Node alone = await StartAsync(akka => Orchestrated(akka, "a"));
        Assert.Equal("a", (await AskAsync(OwnerOf(alone), new GetStatus())).MemberId);

        IActorRef owner = OwnerOf(await FrontAsync(proxy => proxy.Timeout = TimeSpan.FromMinutes(10)));

        Assert.EndsWith(
            "the leader a publishes no Akka.Remote address.",
            Assert.IsType<Refused>(await AskAsync(owner, new Explain())).Message);
    }

    private static IActorRef OwnerOf(Node node) => node.Get<IRequiredActor<OrchestratorOwner<Idle>>>().ActorRef;

    private static Task<T> AskAsync<T>(IActorRef owner, ICommand<T> command)
        where T : class => owner.Ask<T>(command, RealTime.Patience);

    private Task<Node> FrontAsync(Action<OwnerProxyOptions> configure) => StartAsync(akka => akka
        .WithRemoting("127.0.0.1", 0)
        .WithOrchestratorOwner<Idle>("shop", proxy =>
        {
            proxy.Election = "/shop/__ao__/owner";
            configure(proxy);
        }));

    private async Task<Node> LeaderAsync(string id, string? hocon = null)
    {
        Node node = await MemberAsync(id, hocon);
        await node.Get<IOrchestrator>().Leadership.WaitAsync();
        return node;
    }

    private Task<Node> MemberAsync(string id, string? hocon = null) => StartAsync(akka =>
        Orchestrated(akka.WithRemoting("127.0.0.1", 0).AddHocon(hocon ?? "", HoconAddMode.Prepend), id));

    private void Orchestrated(AkkaConfigurationBuilder akka, string id) => akka
        .WithOrchestrator<Idle>("shop", KeyPrefix.Of("/shop/"), orchestrator =>
        {
            orchestrator.MemberId = id;
            orchestrator.AddReactor(
                "notes", KeyPrefix.Of("/notes/"), () => new Noter(input => _inputs.Enqueue((id, input))));
        })
        .WithOrchestratorOwner<Idle>("shop");

    public sealed record Order(int Number, string Item);

    public sealed class Sour
    {
        public string Taste => throw new InvalidOperationException($"{GetType().Name} cannot be read.");
    }

    private sealed class Idle : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Commit();
    }

    private sealed class Noter(Action<object> note) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            context.Inputs.ToList().ForEach(note);
            return TickResult.Commit();
        }
    }
}

using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>The state of a tree between a watcher, a reactor and transactions that the test plays.</summary>
internal sealed class StateStand
{
    public StateStand(Action<ReactorOptions>? configure = null, ReactorScope scope = ReactorScope.Owner)
    {
        Tree = new TreeStand(options =>
        {
            options.Advanced.IdleTickInterval = Timeout.InfiniteTimeSpan; // Ticks have a reason that the test knows.
            configure?.Invoke(options);
        });
        Loop = new StateLoop(Tree.Carrier, Tree.Spec.State with { Tree = Tree.Context with { Scope = scope } });
        Tree.Carrier.Carry(Loop);
        Tell(new StateProtocol.Connect(Watcher, Reactor, Txn));
    }

    public TreeStand Tree { get; }

    public StateLoop Loop { get; }

    public HandPeer Watcher { get; } = new("watcher");

    public HandPeer Reactor { get; } = new("reactor");

    public HandPeer Txn { get; } = new("txn");

    public HandPeer User { get; } = new("user");

    public void Tell(ILocalMessage message) => Tree.Carrier.Tell(message);

    /// <summary>A user's command and its first answer.</summary>
    public T Ask<T>(ILocalMessage command)
    {
        Tree.Carrier.Tell(command, User);
        return User.Expect<T>();
    }

    public void List(long revision, params ImmutableArray<KeyState> states)
    {
        Tell(new WatcherProtocol.ListBegan(null));
        Tell(new WatcherProtocol.ListPage(states));
        Tell(new WatcherProtocol.ListCompleted(revision));
    }

    public void Change(params ImmutableArray<KeyState> states) => Tell(new WatcherProtocol.Changed(
        states.Max(state => state.ModRevision),
        [.. states.Select(state => new FeedChange(state.Key, state, state.ModRevision))]));

    /// <summary>The reactor is called, and answers.</summary>
    public ReactorProtocol.Tick Tick(TickResult result)
    {
        ReactorProtocol.Tick tick = Reactor.Expect<ReactorProtocol.Tick>();
        Tell(new ReactorProtocol.Ticked(tick.Context.Tick, result, TimeSpan.Zero, default));
        return tick;
    }

    /// <summary>The reactor is called, and commits groups that set a number of their own name.</summary>
    public TxnProtocol.Commit TickAndCommit(params ReadOnlySpan<string> names)
    {
        Tick(TickResult.Commit([.. names.ToArray().Select(Group)]));
        return Txn.Expect<TxnProtocol.Commit>();
    }

    public void Settle(
        TxnProtocol.Commit commit, long barrier, GroupOutcome? outcome = null, string? quarantined = null) =>
        Tell(new TxnProtocol.Settled(
            [.. commit.Groups.Select(group => new SettledOf(
                commit.Origin, group.Name, outcome ?? new GroupOutcome.Committed(barrier, 1), 1,
                group.Name.Equals(quarantined, StringComparison.Ordinal) ? group : null))],
            barrier));

    public void Wait(double seconds) => Tree.Time.Advance(TimeSpan.FromSeconds(seconds));

    public static PatchGroup Group(string name) =>
        PatchGroup.Named(name).Mutate(App.Numbers, name, _ => Patch.Set(1L));
}

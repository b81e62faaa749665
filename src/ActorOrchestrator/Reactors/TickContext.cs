using System.Diagnostics;

namespace ActorOrchestrator;

/// <summary>Everything that a reactor may use beside the snapshot.</summary>
/// <param name="Tick">1 for the first tick of a tree.</param>
/// <param name="Reasons">Why it ticks.</param>
/// <param name="Now">The wall clock, to be compared with times in the store.</param>
public sealed record TickContext(long Tick, TickReasons Reasons, DateTimeOffset Now)
{
    private readonly TimeSpan? _elapsed;

    /// <summary>
    /// The fencing token of the tenure. Pass it with every action outside the store. Null for unfenced trees.
    /// </summary>
    public FenceToken? Fence { get; init; }

    /// <summary>Whether the process is stopping: a member's reactor is handing over its work. It has finished when it
    /// returns <see cref="TickResult.Finished"/>, or nothing; a reactor that waits for others asks for another tick by
    /// <see cref="TickResult.Continue.RequeueAfter"/>.</summary>
    public bool Draining { get; init; }

    /// <summary>The inputs sent to the reactor since the last tick, in order.</summary>
    public ImmutableArray<object> Inputs { get; init; } = [];

    /// <summary>The outcome of the groups since the last tick.</summary>
    public ImmutableArray<SettledGroup> Settled { get; init; } = [];

    /// <summary>Fires when the tick exceeds its time budget. A tick that has not returned a second later costs the
    /// process its leadership or session.</summary>
    public CancellationToken Budget { get; init; }

    /// <summary>The trace that the tick belongs to.</summary>
    public ActivityContext Trace { get; init; }

    /// <summary>The member id of this process, as in <see cref="Snapshot.Members"/>.</summary>
    public string MemberId { get; init; } = "";

    /// <summary>A monotonic clock, for durations: setting the wall clock does not move it. Only differences between
    /// ticks in one process have a meaning.</summary>
    /// <value>Unless it is set, as in a context that a test makes, it follows <see cref="Now"/>.</value>
    public TimeSpan Elapsed
    {
        get => _elapsed ?? Now - DateTimeOffset.UnixEpoch;
        init => _elapsed = value;
    }

    /// <summary>Whether the tenure or session still holds. Work that a tick has started asks it before each action
    /// outside the store; a tick never decides by it.</summary>
    /// <remarks>Thread-safe, and computed from the clock at each call, so a process that wakes from a pause learns at
    /// once that it was replaced. It can still be paused between the question and the action: only
    /// <see cref="Fence"/> protects against that.</remarks>
    public Func<bool> MayAct { get; init; } = static () => true;

    /// <summary>Cancels work that this reactor has started. It is the same token in all ticks of an instance.</summary>
    /// <remarks>It fires at the local deadline of the session, before another process can take over, when the tenure
    /// ends in any other way, and before the reactor is disposed of. It needs no thread of the pool.</remarks>
    public CancellationToken Lost { get; init; }

    /// <summary>Measures the tick itself; null where no time passes in a tick.</summary>
    internal TimeProvider? Clock { get; init; }

    /// <summary>The number of the tick, and its reasons.</summary>
    public override string ToString() => $"tick {Tick} ({Reasons})";
}

/// <summary>Why a reactor ticks.</summary>
[Flags]
public enum TickReasons
{
    /// <summary>No reason.</summary>
    None = 0,

    /// <summary>It is the first tick of the tree.</summary>
    First = 1,

    /// <summary>Keys or members have changed.</summary>
    Changes = 2,

    /// <summary>The interval for ticks without changes has passed.</summary>
    Timer = 4,

    /// <summary>The previous tick requested another one.</summary>
    Requeue = 8,

    /// <summary>Something was sent to the reactor.</summary>
    Input = 16,

    /// <summary>It was requested by a command.</summary>
    Requested = 32,

    /// <summary>The process is stopping.</summary>
    Drain = 64,
}

/// <summary>A group that is done.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Outcome">Its outcome.</param>
public sealed record SettledGroup(string Name, GroupOutcome Outcome)
{
    /// <summary>Such as <c>order/17: rejected, AO-TXN-3014  the key …</c>.</summary>
    public override string ToString() => $"{Name}: " + Outcome switch
    {
        GroupOutcome.Committed done => $"committed at revision {done.Revision}",
        GroupOutcome.Unchanged => "nothing to write",
        GroupOutcome.Aborted end => $"aborted, {end.Code}  {end.Reason}",
        GroupOutcome.Rejected end => $"rejected, {end.Code}  {end.Reason}",
        GroupOutcome.Abandoned end => $"abandoned, {end.Code}  {end.Reason}",
        GroupOutcome.Undetermined end => $"undetermined, {end.Code}  {end.Reason}",
        _ => throw new InvalidOperationException($"{Outcome} is not an outcome."),
    };
}

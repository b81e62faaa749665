using System.Diagnostics;

namespace ActorOrchestrator;

/// <summary>Everything that a reactor may use beside the snapshot.</summary>
/// <param name="Tick">1 for the first tick of a tree.</param>
/// <param name="Reasons">Why it ticks.</param>
/// <param name="Now">The wall clock, to be compared with times in the store.</param>
public sealed record TickContext(long Tick, TickReasons Reasons, DateTimeOffset Now)
{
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

    /// <summary>Fires when the tick exceeds its time budget. It is not aborted.</summary>
    public CancellationToken Budget { get; init; }

    /// <summary>The trace that the tick belongs to.</summary>
    public ActivityContext Trace { get; init; }

    /// <summary>Whether the tenure or session still holds, computed at each call. For work that a tick starts, never
    /// for its decisions.</summary>
    internal Func<bool>? MayAct { get; init; }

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

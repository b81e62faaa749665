using System.Globalization;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>Decides whether a tree may tick, and says why not. Pure.</summary>
internal static class TickGate
{
    /// <summary>The first reason that holds is told.</summary>
    public static TickDecision Decide(in TickFacts facts) => facts switch
    {
        { IsFenced: true } => Wait(WaitReason.Fenced, "the leadership term or the session has ended"),
        { IsFinished: true } => Wait(WaitReason.Finished, "the reactor has finished"),
        { IsLoaded: false } => Wait(WaitReason.Loading, "the keys are being read for the first time"),
        { IsResyncing: true } => Wait(WaitReason.Resyncing, "the keys are being read again"),
        { IsTicking: true } => Wait(WaitReason.TickRunning, "a tick is running"),
        { Pending: > 0 } => Wait(WaitReason.PendingGroups, Text($"commits are in progress ({facts.Pending} pending)")),
        _ when facts.Barrier > facts.Revision => Wait(
            WaitReason.Barrier,
            Text($"the watch has not yet delivered this reactor's own write (revision {facts.Barrier})")),
        { IsPaused: true } => Wait(WaitReason.Paused, "ticks are paused by a command"),
        _ when facts.FaultUntil > facts.Now => Wait(
            WaitReason.FaultBackoff, "backing off after a failed tick", facts.FaultUntil),
        { IsRequested: true } => new TickDecision(true, WaitReason.None, "", null),
        { Reasons: TickReasons.None } => Wait(WaitReason.NotDue, "nothing has changed", facts.DueAt),
        _ when facts.RateAt > facts.Now => Wait(
            WaitReason.RateLimited, "ticks are rate limited", facts.RateAt),
        _ => new TickDecision(true, WaitReason.None, "", null),
    };

    private static TickDecision Wait(WaitReason reason, string text, TimeSpan? until = null) =>
        new(false, reason, text, until);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

/// <summary>All that the decision depends on. Times are on the monotonic clock.</summary>
internal readonly record struct TickFacts
{
    public required TimeSpan Now { get; init; }

    public bool IsFenced { get; init; }

    public bool IsFinished { get; init; }

    public bool IsLoaded { get; init; }

    public bool IsResyncing { get; init; }

    public bool IsTicking { get; init; }

    /// <summary>Groups that are not settled; no tick before they are (L4).</summary>
    public int Pending { get; init; }

    /// <summary>The tree's own last write.</summary>
    public long Barrier { get; init; }

    /// <summary>What the watch has delivered.</summary>
    public long Revision { get; init; }

    public bool IsPaused { get; init; }

    public TimeSpan? FaultUntil { get; init; }

    /// <summary>A command or a backlog asks for a tick: it need not be due, and ignores the rate.</summary>
    public bool IsRequested { get; init; }

    /// <summary>Why a tick is due now.</summary>
    public TickReasons Reasons { get; init; }

    /// <summary>When one will be due if nothing changes; null for never.</summary>
    public TimeSpan? DueAt { get; init; }

    /// <summary>When the rate allows the next one.</summary>
    public TimeSpan RateAt { get; init; }
}

/// <summary>Whether to tick.</summary>
/// <param name="MayTick">Now.</param>
/// <param name="Reason">Why not.</param>
/// <param name="Text">The same in words.</param>
/// <param name="Until">When to look again if nothing happens; null if only something that happens can change
/// it.</param>
internal readonly record struct TickDecision(bool MayTick, WaitReason Reason, string Text, TimeSpan? Until);

using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>A command for one member.</summary>
/// <param name="Order">What it is to do.</param>
/// <param name="Reactor">Which reactor; empty for an order to the whole member.</param>
/// <param name="Detail">The reason of a resignation or eviction, or what to release; null for none.</param>
internal sealed record MemberCommand(MemberOrder Order, string Reactor = "", string? Detail = null)
{
    public bool NeedsReactor =>
        Order is not (MemberOrder.Resign or MemberOrder.Evict or MemberOrder.CancelEvict or MemberOrder.Drain);

    /// <summary>Its route at that member.</summary>
    public string Path => Order switch
    {
        MemberOrder.Resign => $"/leader/resign{Query("reason")}",
        MemberOrder.Evict => $"/leader/evict{Query("reason")}",
        MemberOrder.CancelEvict => "/leader/cancel-evict",
        MemberOrder.Drain => "/drain",
        _ => $"/trees/{Uri.EscapeDataString(Reactor)}/{$"{Order}".ToLowerInvariant()}{Query("what")}",
    };

    /// <summary>What it would do to a member.</summary>
    public string Preview(string member) => Order switch
    {
        MemberOrder.Resign => $"{member} commits its pending work and gives the leadership to the next in line.",
        MemberOrder.Evict => $"{member} stays out of the election until that is cancelled. If it leads, it resigns.",
        MemberOrder.CancelEvict => $"{member} campaigns again.",
        MemberOrder.Drain => $"{member} hands over all its work, and its process ends.",
        MemberOrder.Pause => $"{Reactor} stops ticking at {member} until it is resumed.",
        MemberOrder.Resume => $"{Reactor} ticks again at {member}.",
        MemberOrder.Tick => $"{Reactor} ticks at {member} as soon as it can.",
        MemberOrder.Resync => $"{Reactor} reads all its keys again at {member}.",
        MemberOrder.Release => $"{Reactor} retries {Detail ?? "all that is quarantined"} at {member}.",
        _ => throw new InvalidOperationException($"Unknown order {Order}."),
    };

    /// <summary>Puts the reply of an orchestrator into words.</summary>
    /// <exception cref="ApiException">It is a refusal.</exception>
    public static NodeAnswer AnswerOf(object reply) => reply switch
    {
        Refused refused => throw new ApiException(refused.Code, refused.Message),
        Resigned => new("resigned", "It has resigned."),
        ResignedByExpiry => new("resignedByExpiry", "Its leadership ended with its lease."),
        NotLeader => new("notLeader", "It is not the leader."),
        Evicted evicted => new(
            "evicted", evicted.Already ? "It was already evicted." : "It stays out of the election."),
        EvictionCancelled cancelled => new(
            "evictionCancelled", cancelled.Already ? "It was not evicted." : "It is campaigning again."),
        Drained drained => new("drained", $"All work is handed over; {Losses(drained.Report)}."),
        DrainTimedOut drained => new("drainTimedOut", $"Time ran out; {Losses(drained.Report)}."),
        Paused paused => new("paused", paused.Already ? "It was already paused." : "It has stopped ticking."),
        Resumed resumed => new("resumed", resumed.Already ? "It was not paused." : "It is ticking again."),
        TickStarted tick => new("tickStarted", $"It ticks on revision {tick.Revision}."),
        TickDeferred tick => new("tickDeferred", $"It will tick as soon as possible: {tick.Reason}."),
        Resynced resynced => new(
            "resynced", $"Resynced all keys at revision {resynced.Revision}; {resynced.Changes} differed."),
        Released released => new("released", $"{released.Count} will be retried."),
        _ => throw new InvalidOperationException($"Unexpected reply {reply} to a command."),
    };

    private static string Losses(FinishReport report) => report.HasLosses
        ? $"{report.Abandoned} groups were abandoned, {report.Undetermined} have an unknown outcome"
        : "nothing was lost";

    private string Query(string name) => Detail is null ? "" : $"?{name}={Uri.EscapeDataString(Detail)}";
}

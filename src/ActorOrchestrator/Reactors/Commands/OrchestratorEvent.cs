namespace ActorOrchestrator;

/// <summary>Something that has happened in an orchestrator. See <see cref="IOrchestrator.EventsAsync"/>.</summary>
public abstract record OrchestratorEvent : ILocalMessage
{
    private OrchestratorEvent()
    {
    }

    /// <summary>The wall-clock time of the event.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>The leader has changed, or there is none.</summary>
    /// <param name="Leader">Null if there is no leader.</param>
    /// <param name="IsSelf">Whether it is this process.</param>
    public sealed record LeadershipChanged(LeaderInfo? Leader, bool IsSelf) : OrchestratorEvent;

    /// <summary>A session has begun.</summary>
    public sealed record SessionStarted(string Incarnation, long LeaseId) : OrchestratorEvent;

    /// <summary>The session has ended, along with everything that depended on it.</summary>
    public sealed record SessionLost(string Code, string Reason) : OrchestratorEvent;

    /// <summary>A tree has read its keys.</summary>
    public sealed record TreeReady(string Reactor, long Revision) : OrchestratorEvent;

    /// <summary>A tree failed and is rebuilt.</summary>
    public sealed record TreeRestarted(string Reactor, string Code, string Reason) : OrchestratorEvent;

    /// <summary>A tree has ended gracefully.</summary>
    public sealed record TreeFinished(string Reactor, FinishReport Report) : OrchestratorEvent;

    /// <summary>All keys were read again.</summary>
    public sealed record Resynced(string Reactor, ResyncReason Reason, long Revision, int Changes) : OrchestratorEvent;

    /// <summary>A key is quarantined, because its value cannot be read.</summary>
    public sealed record KeyQuarantined(string Reactor, QuarantinedKey Key) : OrchestratorEvent;

    /// <summary>A group is quarantined, because it would fail again.</summary>
    public sealed record GroupQuarantined(string Reactor, string Group, string Code, string Reason) : OrchestratorEvent;

    /// <summary>
    /// A group has settled. Groups with nothing to write are not reported; a group that is refused on every tick is
    /// reported once.
    /// </summary>
    public sealed record GroupSettled(string Reactor, SettledGroup Group) : OrchestratorEvent;

    /// <summary>The member is handing over its work.</summary>
    public sealed record DrainProgressed(int TreesLeft) : OrchestratorEvent;

    /// <summary>The stored schema has a new version.</summary>
    public sealed record Migrated(int From, int To) : OrchestratorEvent;

    /// <summary>The subscriber was too slow.</summary>
    public sealed record EventsLost(long Count) : OrchestratorEvent;
}

using ActorOrchestrator.Etcd;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Campaign;

/// <summary>What session and campaign tell the orchestrator, and what it tells them.</summary>
internal static class CampaignProtocol
{
    /// <summary>A session lives, and the member is registered.</summary>
    /// <param name="Session">The session.</param>
    /// <param name="Member">Proves it; null for the session of standalone trees.</param>
    /// <param name="Gate">Closed at the instant at which the session can no longer be relied on.</param>
    /// <param name="Incarnation">New for each session.</param>
    public sealed record SessionStarted(
        EtcdSession Session, FenceToken? Member, FenceGate Gate, string Incarnation, ExtraLeases ExtraLeases)
        : IInnerMessage;

    /// <summary>The session is over. Its gate was closed before this was sent.</summary>
    public sealed record SessionLost(string Code, string Reason) : IInnerMessage;

    /// <summary>End the session in order, then say <see cref="SessionClosed"/>.</summary>
    public sealed record CloseSession : IInnerMessage;

    /// <summary>The lease is revoked, or left to expire.</summary>
    public sealed record SessionClosed : IInnerMessage;

    /// <summary>This process leads.</summary>
    /// <param name="Token">Proves the tenure.</param>
    /// <param name="Gate">Open while the tenure lasts.</param>
    public sealed record Leading(FenceToken Token, FenceGate Gate) : IInnerMessage;

    /// <summary>Another one leads, or nobody.</summary>
    public sealed record LeaderSeen(LeaderInfo? Leader) : IInnerMessage;

    /// <summary>The tenure is over without having been given back.</summary>
    /// <param name="KeyStays">Whether etcd refused to delete the leader key; else another client deleted it.</param>
    public sealed record Retired(bool KeyStays) : IInnerMessage;

    /// <summary>Give the leadership back, or leave the queue. All work is done.</summary>
    /// <param name="StayOut">Whether not to stand in the queue again.</param>
    public sealed record GiveBack(bool StayOut) : IInnerMessage;

    /// <summary>The leadership is given back, or there was none.</summary>
    /// <param name="End">How it ended; null if there was none.</param>
    public sealed record GivenBack(TenureEnd? End) : IInnerMessage;

    /// <summary>Stand in the queue again.</summary>
    public sealed record Rejoin : IInnerMessage;

    /// <summary>A session was opened, or not.</summary>
    public sealed record Opened(EtcdSession? Session, FenceToken? Member, StoreFailure? Failure, bool IsTaken)
        : IInnerMessage;

    /// <summary>The session or its member key is gone.</summary>
    public sealed record Ended(string Code, string Reason) : IInnerMessage;

    /// <summary>A campaign has ended.</summary>
    public sealed record Campaigned(Leadership? Leadership, StoreFailure? Failure) : IInnerMessage;

    /// <summary>A tenure has ended.</summary>
    public sealed record TenureOver(Leadership Leadership, TenureEnd End) : IInnerMessage;
}

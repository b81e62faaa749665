using ActorOrchestrator.EtcdServer.Metrics;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>What a member says of itself to health checks and to whoever collects figures.</summary>
/// <remarks><para>Asked by any thread; answers at once, without a lock that is held over I/O.</para></remarks>
internal interface IServerState
{
    /// <summary>Whether a leader is known.</summary>
    bool HasLeader { get; }

    /// <summary>Whether the member does not vote yet.</summary>
    bool IsLearner { get; }

    /// <summary>Whether the member is rewriting its data, and would rather not be asked.</summary>
    bool IsDefragmenting { get; }

    /// <summary>Whether a CORRUPT alarm stops the service of this member. One that names another member may not.
    /// </summary>
    bool IsCorrupt { get; }

    /// <summary>The alarms of the whole cluster.</summary>
    ImmutableArray<AlarmMember> Alarms { get; }

    /// <summary>The figures. The same object for the life of the server.</summary>
    ServerMetrics Metrics { get; }

    /// <summary>Sets those figures that nobody keeps up to date all the time. Called before they are shown.</summary>
    void Refresh();
}

using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>The entries by which members check each other.</summary>
internal static class IntegrityEntry
{
    /// <summary>Names the term of the entry, for the <see cref="Timeline"/>.</summary>
    public static InternalRaftRequest TermId(ulong id) => Of(new() { TermId = id });

    /// <summary>Asks for a <see cref="CorruptionCheck"/>.</summary>
    public static InternalRaftRequest Compare() => Of(new() { Compare = true });

    /// <summary>Raises the CORRUPT alarm.</summary>
    /// <param name="member">The one that differs; 0 if that is not known, which stops all writes.</param>
    public static InternalRaftRequest Corrupt(ulong member) => member == 0
        ? new() { Alarm = new AlarmRequest { Action = AlarmAction.Activate, Alarm = AlarmType.Corrupt } }
        : Of(new() { CorruptMember = member });

    // A member of 0.2.0 stops at a request that it does not know, but skips a field that it does not know.
    private static InternalRaftRequest Of(InternalIntegrityRequest request) =>
        new() { LeaseCheckpoint = new LeaseCheckpointRequest(), Integrity = request };
}

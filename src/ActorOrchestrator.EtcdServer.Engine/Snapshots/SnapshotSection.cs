namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>The parts of a snapshot, in the order in which they are written and read.</summary>
/// <remarks><para>Leases stand before records: a key that is restored attaches to its lease.</para></remarks>
internal enum SnapshotSection : byte
{
    /// <summary>Revisions of the store.</summary>
    Header = 1,

    /// <summary>The members of the cluster.</summary>
    Members = 2,

    /// <summary>Alarms that are up.</summary>
    Alarms = 3,

    /// <summary>Leases, without their keys.</summary>
    Leases = 4,

    /// <summary>Changes of keys, in the order of revisions.</summary>
    Records = 5,

    /// <summary>Whether requests need a token.</summary>
    Auth = 6,

    /// <summary>Users.</summary>
    Users = 7,

    /// <summary>Roles.</summary>
    Roles = 8,
}

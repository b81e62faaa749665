namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>What a record of the log holds.</summary>
internal enum WalRecordType : byte
{
    /// <summary><see cref="WalStart"/>: the first of each file.</summary>
    Start = 1,

    /// <summary><see cref="WalBatch"/>: what Raft wants saved.</summary>
    Batch = 2,

    /// <summary><see cref="WalMark"/>: a snapshot to start from.</summary>
    Mark = 3,
}

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>What the server knows of the keys of orchestrators. Pure.</summary>
internal static class OrchestratorKeys
{
    public static bool AreAmong(IEnumerable<Record> records) => records.Any(record => IsReserved(record.KeySpan));

    /// <summary>Whether a partition writes this key when it erases an entity.</summary>
    public static bool IsErasureMark(ReadOnlySpan<byte> key) => key.IndexOf("/jobs/entity/erased/"u8) >= 0;

    // The second finds an orchestrator with a ReservedPath of its own.
    private static bool IsReserved(ReadOnlySpan<byte> key) =>
        key.IndexOf("__ao__/"u8) >= 0 || key.EndsWith("/schema-version"u8);
}

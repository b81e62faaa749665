namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>Writes the rows, DDLs and checkpoint of one subtask.</summary>
/// <remarks>
/// <para>The subtask makes one call at a time, from any thread. Other subtasks write to the same tables and alter them,
/// and a former worker of this subtask may still be writing.</para>
/// <para>Report failures as <see cref="RunnerException"/>. After any failure the subtask disposes of the target, and
/// reads the checkpoint with a new one, so a commit with an unknown outcome needs no repair. Changes behind the
/// checkpoint come again, possibly in other batches.</para>
/// </remarks>
public interface ITarget : IAsyncDisposable
{
    /// <summary>The target's preferred batch sizes. Read once, after the checkpoint.</summary>
    BatchOptions Batching => new();

    /// <summary>Updates and deletes that this object has committed although they found no row. Read after each commit,
    /// for the status.</summary>
    long UnmatchedRows => 0;

    /// <summary>
    /// Reads the stored checkpoint; always the first call. The first commit follows even if nothing is new, to fence
    /// earlier workers.
    /// </summary>
    /// <returns><see cref="Checkpoint.None"/> if the subtask has never written.</returns>
    ValueTask<Checkpoint> ReadCheckpointAsync(CancellationToken cancellationToken);

    /// <summary>In one durable step: checks <see cref="Checkpoint.Admit"/>, writes the batch, and stores
    /// <see cref="Checkpoint.After"/>.</summary>
    /// <remarks>A target that cannot roll a DDL back records its intent first, so that the DDL is executed once. One
    /// that commits rows apart from the checkpoint records <see cref="Checkpoint.SafeModeUntil"/> first.</remarks>
    ValueTask CommitAsync(DownstreamBatch batch, CancellationToken cancellationToken);

    /// <summary>Looks for what an operator should know about the subtask's tables, such as triggers on them. Called
    /// after the first commit, after each one with DDLs, and once a minute while rows are written. A server is also
    /// asked while nothing is written.</summary>
    /// <param name="tables">By their names in the target. Some may not exist yet.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>Sentences. The status shows the first 10 until the next call.</returns>
    ValueTask<ImmutableArray<string>> GetWarningsAsync(
        IEnumerable<TableName> tables, CancellationToken cancellationToken) => new(ImmutableArray<string>.Empty);
}

/// <summary>
/// A target's preferred batch sizes. A batch grows beyond these sizes to keep an upstream transaction whole, up to
/// 100,000 rows or 64 MiB.
/// </summary>
/// <param name="Rows">Rows that fill a batch; 1 to 100,000.</param>
/// <param name="Bytes">Bytes of values that fill a batch; 1 to 64 MiB.</param>
/// <param name="ReadsAhead">Whether the subtask reads the next batch while one with rows is being committed.</param>
public sealed record BatchOptions(int Rows = Limits.BatchRows, int Bytes = Limits.BatchBytes, bool ReadsAhead = false);

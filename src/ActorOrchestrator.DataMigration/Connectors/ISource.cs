namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>Reads one upstream for one subtask: a full copy, and the log.</summary>
/// <remarks>
/// <para>The subtask makes one call at a time, from any thread. Pause and stop wait for the call, so calls that repeat
/// should return within about 100 ms. Hours can pass between two calls.</para>
/// <para>Report failures as <see cref="RunnerException"/>. After any failure the subtask disposes of the source, and
/// continues from its checkpoint with a new one, so a source needs no retries of its own.</para>
/// </remarks>
public interface ISource : IAsyncDisposable
{
    /// <summary>CREATE DATABASE statements, which give new tables their default charset. Read after
    /// <see cref="BeginCopyAsync"/> and <see cref="GetTablesAsync"/>; none by default.</summary>
    ImmutableArray<string> Databases => [];

    /// <summary>
    /// Reports the source's progress. Called after every step of the subtask; it must not wait for a server.
    /// </summary>
    SourceProgress GetProgress();

    /// <summary>
    /// Finds the position where a task with <c>task-mode: incremental</c> begins. Called until that position is stored.
    /// </summary>
    ValueTask<LogPosition> FindStartAsync(CancellationToken cancellationToken);

    /// <summary>The tables at a position of the log; those that are not moved may be left out. Called when an
    /// incremental task begins, and when an event is about a table that is moved but not tracked yet.</summary>
    ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> GetTablesAsync(
        LogPosition position, CancellationToken cancellationToken);

    /// <summary>Begins a full copy in <see cref="ConnectorContext.Folder"/>, after <see cref="DeleteCopyAsync"/>.
    /// </summary>
    /// <returns>The tables that the copy will have. Other shards need to know them before it is complete.</returns>
    ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> BeginCopyAsync(CancellationToken cancellationToken);

    /// <summary>Works on the copy that this object has begun, or waits a moment for work in the background.</summary>
    /// <returns>True once the copy is complete and durable; until then it is called again at once.</returns>
    ValueTask<bool> ContinueCopyAsync(CancellationToken cancellationToken);

    /// <summary>The complete copy on this worker, even if an earlier process made it; null if there is none.</summary>
    ValueTask<FullCopy?> FindCopyAsync(CancellationToken cancellationToken);

    /// <summary>Deletes the copy, complete or not, if there is one.</summary>
    ValueTask DeleteCopyAsync(CancellationToken cancellationToken);

    /// <summary>Sets the read position: before the first read, and to go back for tables that have waited.</summary>
    /// <param name="part">The copy or the log; each has positions of its own.</param>
    /// <param name="position">
    /// Any position that a source has returned for this subtask, even within a transaction. A copy begins at
    /// <see cref="LogPosition.Start"/>. Anything after it that was skipped or read ahead must be read again.
    /// </param>
    /// <param name="cancellationToken">Ends the subtask.</param>
    ValueTask SeekAsync(SourcePart part, LogPosition position, CancellationToken cancellationToken);

    /// <summary>The next event. An event has the same positions whenever it is read, whatever was skipped.</summary>
    /// <returns>Null at the end of the copy, or if the log has nothing new. The subtask then commits what it has and
    /// may rest for up to a second, so wait briefly for bytes that are under way, and return a
    /// <see cref="LogEvent.Heartbeat"/> during a long skip.</returns>
    ValueTask<LogEvent?> ReadAsync(CancellationToken cancellationToken);
}

/// <summary>What a source reads.</summary>
public enum SourcePart
{
    /// <summary>The complete full copy: new rows only.</summary>
    Copy,

    /// <summary>The log of changes.</summary>
    Log,
}

/// <summary>A complete full copy.</summary>
/// <param name="Id">Unique to this copy: a load never continues with another one (AO-WRK-4240). Empty only if every
/// copy of the source has the same rows at the same positions.</param>
/// <param name="Position">Where the log continues. The copy has every change before it.</param>
public sealed record FullCopy(string Id, LogPosition Position)
{
    /// <summary>Kept in the checkpoint as <see cref="ISourceTracker.CopyNote"/>. A copy that is not consistent notes
    /// here up to where rows of the log need <see cref="LogEvent.Row.NeedsSafeMode"/>.</summary>
    public string Note { get; init; } = "";

    /// <summary>Whether it is stored in the worker's folder, so that the source should stay on this worker.</summary>
    /// <value>The default is true.</value>
    public bool IsOnWorker { get; init; } = true;
}

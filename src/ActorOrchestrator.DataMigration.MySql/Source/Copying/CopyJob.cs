using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Makes one full copy, in the background.</summary>
/// <remarks>It locks no table against DDLs until its turn: a DDL that waits for hours makes all writers of its table
/// wait too. Instead the log tells afterwards whether a table changed before it was read, and the copy starts over.
/// </remarks>
internal sealed class CopyJob(SourceScope scope, CopyFolder folder) : IAsyncDisposable
{
    private const string DdlsWait = "Do not run DDL on the moved tables now: it would wait for the full copy, and "
        + "block other queries on them. The privilege BINLOG ADMIN avoids this for later copies.";

    private readonly CancellationTokenSource _stop = new();
    private readonly List<TableChunk> _chunks = [];
    private readonly List<BlockWriter> _writers = [];
    private Dictionary<TableName, TableDefinition> _definitions = [];
    private UpstreamSnapshot? _snapshot;
    private BinlogCheckpoint? _place;
    private Task _work = Task.CompletedTask;
    private long _rowsEstimated;
    private string _note = "";

    public bool IsComplete { get; private set; }

    public SourceProgress Progress
    {
        get
        {
            long rows = _writers.Sum(writer => writer.Rows);
            return new SourceProgress
            {
                BytesDone = _writers.Sum(writer => writer.Bytes),
                RowsDone = rows,
                RowsKnown = IsComplete ? rows : Math.Max(rows, _rowsEstimated),
                Warnings = _snapshot is { BlocksDdls: true } && !IsComplete ? [DdlsWait] : [],
            };
        }
    }

    public static RunnerException Restart(string why, Exception? cause = null) =>
        new("AO-SRC-4631", $"The full copy starts over, because {why}.", isPassing: true, cause);

    public async ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> BeginAsync(CancellationToken stop)
    {
        folder.Create();
        using MySqlConnection control = await scope.OpenAsync(stop).ConfigureAwait(false);
        ServerProfile facts = await ServerProfile.ReadAsync(control.RunAsync, stop).ConfigureAwait(false);
        UpstreamSnapshot snapshot = _snapshot = new UpstreamSnapshot(scope, facts);
        await RestartOnDdlAsync(PlanAsync(control, snapshot, stop)).ConfigureAwait(false);
        if (_place is { } place)
        {
            long transactions = await CopyChecks.AfterSnapshotAsync(scope, control, place, stop).ConfigureAwait(false);
            if (!snapshot.IsExact)
            {
                CopyChecks.ForSafeMode(scope, facts, _definitions, snapshot.Obstacle);
                _note = transactions.ToString(CultureInfo.InvariantCulture);
            }
        }

        while (_writers.Count < snapshot.Readers.Count + (snapshot.Locker is null ? 0 : 1))
        {
            _writers.Add(folder.Write(_writers.Count));
        }

        _work = RestartOnDdlAsync(RunAsync(snapshot, facts));
        return _definitions;
    }

    /// <returns>Whether the copy is complete.</returns>
    public async ValueTask<bool> WaitAsync(CancellationToken stop)
    {
        await _work.WaitAsync(SourceLimits.CallWait, scope.Time, stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stop.ThrowIfCancellationRequested();
        if (!_work.IsCompleted)
        {
            return false;
        }

        await _work.ConfigureAwait(false);
        return IsComplete = true;
    }

    public async ValueTask DisposeAsync()
    {
        // Its failure was reported by WaitAsync, or the copy is no longer wanted.
        await _stop.CancelAsync().ConfigureAwait(false);
        await _work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Close();
        _stop.Dispose();
    }

    private static async Task RestartOnDdlAsync(Task work)
    {
        try
        {
            await work.ConfigureAwait(false);
        }
        catch (MySqlException changed) when (changed.ErrorCode is MySqlErrorCode.TableDefinitionChanged
            or MySqlErrorCode.NoSuchTable or MySqlErrorCode.UnknownDatabase or MySqlErrorCode.BadFieldError)
        {
            throw Restart($"a DDL changed a table before it was read ({changed.Message})", changed);
        }
    }

    private async Task PlanAsync(MySqlConnection control, UpstreamSnapshot snapshot, CancellationToken stop)
    {
        var upstream = new UpstreamTables(scope, control);
        ImmutableArray<UpstreamTable> before = await upstream.ListAsync(stop).ConfigureAwait(false);
        await snapshot.TakeAsync(control, before, stop).ConfigureAwait(false);
        ImmutableArray<UpstreamTable> tables = await upstream.ListAsync(stop).ConfigureAwait(false);
        if (!tables.Select(table => table with { Rows = 0 }).SequenceEqual(before.Select(old => old with { Rows = 0 })))
        {
            throw Restart("a table was created or dropped as it began");
        }

        _definitions = await upstream.DescribeAsync(tables, stop).ConfigureAwait(false);
        _place = scope.FollowsLog || (snapshot.IsExact && upstream.CanBeFollowed) ? snapshot.Place : null;
        if (_place is null)
        {
            scope.Warn("The full copy has no position in the binlog, so no incremental task can continue from it.");
        }

        _rowsEstimated = tables.Sum(table => table.Rows);
        foreach (UpstreamTable table in tables)
        {
            TableSchema schema = _definitions[table.Name].Schema;
            _chunks.AddRange(await TableChunk.SplitAsync(control, table, schema, stop).ConfigureAwait(false));
        }
    }

    private async Task RunAsync(UpstreamSnapshot snapshot, ServerProfile facts)
    {
        ConcurrentQueue<TableChunk> shared = new(_chunks.Where(chunk => chunk.Table.HasSnapshots));
        ConcurrentQueue<TableChunk> locked = new(_chunks.Where(chunk => !chunk.Table.HasSnapshots));
        MySqlConnection[] connections = [.. snapshot.Readers.Append(snapshot.Locker).OfType<MySqlConnection>()];
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = connections.Length,
            CancellationToken = _stop.Token,
        };
        try
        {
            // The first failure cancels the others, and is the one that is thrown.
            await Parallel.ForAsync(0, connections.Length, options, (at, stop) => CopyAsync(
                connections[at], facts, at < snapshot.Readers.Count ? shared : locked, _writers[at], stop))
                    .ConfigureAwait(false);
            string position = "";
            if (_place is { } place)
            {
                await CopyChecks.AfterReadingAsync(scope, place, _chunks, _stop.Token).ConfigureAwait(false);
                position = $"{await LogEntry.FirstAtAsync(scope, place, facts.Id, _stop.Token).ConfigureAwait(false)}";
            }

            folder.WriteManifest(new CopyManifest(RandomNumberGenerator.GetHexString(16), position, _note, Contents()));
        }
        catch
        {
            // Half a copy is of no use, and may be what fills the disk.
            Close();
            folder.Delete();
            throw;
        }
    }

    private async ValueTask CopyAsync(
        MySqlConnection connection, ServerProfile facts, ConcurrentQueue<TableChunk> chunks, BlockWriter writer,
        CancellationToken stop)
    {
        await connection.RunAsync("SET SESSION character_set_results = binary", stop).ConfigureAwait(false);
        while (chunks.TryDequeue(out TableChunk? chunk))
        {
            await chunk.CopyAsync(scope, facts.Flavor, connection, writer, stop).ConfigureAwait(false);
            chunk.ReadBefore = _place is null
                ? default
                : (await facts.LogStatusAsync(connection.RunAsync, stop).ConfigureAwait(false)).End;
            if (chunk.Table.HasSnapshots)
            {
                // This releases the table for DDLs, and keeps the snapshot.
                await connection.RunAsync("ROLLBACK TO SAVEPOINT chunk", stop).ConfigureAwait(false);
            }
        }

        await connection.CloseAsync().ConfigureAwait(false);
        writer.MakeDurable();
    }

    private ImmutableArray<CopiedTable> Contents() =>
    [
        .. from chunk in _chunks
           group chunk.Written ?? throw new InvalidOperationException("A chunk was not read.") by chunk.Table.Name
           into table
           let definition = _definitions[table.Key]
           select new CopiedTable(
               table.Key.Schema, table.Key.Table, definition.ToSql(table.Key.Table), definition.Names, [.. table]),
    ];

    private void Close()
    {
        _snapshot?.Dispose();
        _writers.ForEach(writer => writer.Dispose());
    }
}

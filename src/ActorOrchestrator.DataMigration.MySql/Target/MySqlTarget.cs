using System.Net.Sockets;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Ddl;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.Workers.Sync;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>A MySQL, MariaDB or TiDB server as the target of one subtask.</summary>
/// <remarks>Every failure closes all connections, and every new connection begins with a takeover. So nothing depends
/// on what an earlier connection was doing.</remarks>
internal sealed class MySqlTarget : IServerTarget
{
    /// <summary>For one transaction. Each may scan the table, since no index begins with a route's column.</summary>
    private const int DeletedRowsMost = 100_000;

    private readonly DatabaseServer _server;
    private readonly CheckpointStore _store;
    private readonly Lanes _lanes;
    private readonly BatchWriter _writer;
    private readonly DdlExecutor _ddls;
    private readonly RepairMarks _repairs;
    private readonly TimeProvider _time;
    private ImmutableArray<string> _repairWarnings = [];
    private long? _repairsReadAt;
    private long _number;

    public MySqlTarget(ConnectorContext context)
    {
        _server = context.To.Server ?? throw new ArgumentException("The target names no server.", nameof(context));
        _store = new CheckpointStore(context);
        _lanes = new Lanes(context, _server, _store);
        _writer = new BatchWriter(context, _lanes, _store);
        _ddls = new DdlExecutor(context, _store);
        _repairs = new RepairMarks(context.Config);
        _time = context.Time;
    }

    public BatchOptions Batching { get; } = new(TargetLimits.BatchRows, TargetLimits.BatchBytes, ReadsAhead: true);

    public long UnmatchedRows => _writer.UnmatchedRows;

    public async ValueTask<Checkpoint> ReadCheckpointAsync(CancellationToken cancellationToken)
    {
        Checkpoint found = Checkpoint.None;
        await ExplainedAsync(async () =>
        {
            await _writer.ConnectAsync(cancellationToken).ConfigureAwait(false);
            found = await _store.ReadAsync(_lanes[0], cancellationToken).ConfigureAwait(false);
        }).ConfigureAwait(false);
        return found;
    }

    public DownstreamBatch Plan(DownstreamBatch next) => next with { Plan = _writer.PlanAhead(next) };

    public ValueTask CommitAsync(DownstreamBatch batch, CancellationToken cancellationToken) =>
        ExplainedAsync(async () =>
        {
            BatchWriter.Prepared prepared;
            try
            {
                prepared = await PrepareAsync(batch, cancellationToken).ConfigureAwait(false);
            }
            catch (Exception failure) when (ServerErrors.IsLost(failure))
            {
                // The server drops idle sessions, which is not worth a report. No COMMIT of rows has been sent.
                await _lanes.ShrinkAsync(0).ConfigureAwait(false);
                prepared = await PrepareAsync(batch, cancellationToken).ConfigureAwait(false);
            }

            await _writer.CommitAsync(prepared).ConfigureAwait(false);
            _number = batch.Follows + 1;
        });

    public async ValueTask<ImmutableArray<string>> GetWarningsAsync(
        IEnumerable<TableName> tables, CancellationToken cancellationToken)
    {
        if (_repairsReadAt is not { } at || _time.GetElapsedTime(at) >= TargetLimits.RepairMarksAge)
        {
            await ExplainedAsync(async () => _repairWarnings =
                [.. await _repairs.WarningsAsync(_lanes[0], _store.Life, cancellationToken).ConfigureAwait(false)])
                .ConfigureAwait(false);
            _repairsReadAt = _time.GetTimestamp();
        }

        return _ddls.Warning is { } refused ? _repairWarnings.Insert(0, refused) : _repairWarnings;
    }

    public async ValueTask<ImmutableArray<(TableName Table, string Problem)>> FindTriggersAsync(
        IEnumerable<TableName> tables, CancellationToken stop)
    {
        ImmutableArray<(TableName, string)> found = [];
        await ExplainedAsync(async () => found =
            await TargetTriggers.FindAsync(tables, sql => _lanes[0].QueryAsync(sql, stop)).ConfigureAwait(false))
            .ConfigureAwait(false);
        return found;
    }

    public async ValueTask<bool?> HasRowsAsync(TableName table, CancellationToken stop)
    {
        bool? hasRows = null;
        await ExplainedAsync(async () =>
        {
            try
            {
                if (await DdlExecutor.ShowCreateAsync(_lanes[0], table, stop).ConfigureAwait(false) is not null)
                {
                    hasRows =
                        await _lanes[0].NumberAsync($"SELECT 1 FROM {table} LIMIT 1", stop).ConfigureAwait(false) is 1;
                }
            }
            catch (BinlogException failure) when (ServerErrors.Classify(failure) is Trouble.NoTable)
            {
                // Another source of a merge has dropped the table between the two queries, to create it anew.
                hasRows = null;
            }
        }).ConfigureAwait(false);
        return hasRows;
    }

    public async ValueTask<TableSchema?> GetSchemaAsync(TableName table, CancellationToken stop)
    {
        string? shown = null;
        await ExplainedAsync(async () =>
            shown = await DdlExecutor.ShowCreateAsync(_lanes[0], table, stop).ConfigureAwait(false))
            .ConfigureAwait(false);
        try
        {
            return shown is null ? null : TableSchema.Parse(shown);
        }
        catch (DdlException)
        {
            return null; // Its shard then keeps waiting, and the next DDL for the table reports the cause.
        }
    }

    public ValueTask DeleteRowsAsync(
        TableName table, ImmutableArray<(string Name, string Value)> columns, CancellationToken stop) =>
        ExplainedAsync(async () =>
        {
            IEnumerable<string> conditions =
                columns.Select(column => $"{Quoted.Write(column.Name)}={Quoted.Text(column.Value)}");
            string delete = $"DELETE FROM {table} WHERE {string.Join(" AND ", conditions)} LIMIT {DeletedRowsMost}";
            for (long deleted = DeletedRowsMost; deleted == DeletedRowsMost;)
            {
                await _store.HoldAsync(_lanes[0], _number, stop).ConfigureAwait(false);
                await _lanes[0].QueryWithoutLimitAsync(delete, stop).ConfigureAwait(false);
                deleted = await _lanes[0].NumberAsync("SELECT ROW_COUNT()", stop).ConfigureAwait(false);
                await _lanes[0].ExecuteAsync("COMMIT", stop).ConfigureAwait(false);
            }
        });

    public async ValueTask<bool> IsSharedAsync(
        TableName table, IEnumerable<string> exceptSources, CancellationToken stop)
    {
        string ids = string.Join(',', exceptSources.Select(_store.IdOf).Append(_store.Id));
        string sql = $"SELECT 1 FROM {_store.Tables.Note} WHERE subtask NOT IN ({ids}) AND name LIKE 'table/%' "
            + $"AND LOCATE(LOWER({Quoted.Text(SyncNotes.StartOfTable(table))}),LOWER(value))=1 LIMIT 1";
        long found = 0;
        await ExplainedAsync(async () => found = await _lanes[0].NumberAsync(sql, stop).ConfigureAwait(false))
            .ConfigureAwait(false);
        return found is 1;
    }

    public ValueTask DisposeAsync() => _lanes.DisposeAsync();

    private async Task<BatchWriter.Prepared> PrepareAsync(DownstreamBatch batch, CancellationToken stop)
    {
        if (_lanes.Count is 0)
        {
            await _writer.ConnectAsync(stop).ConfigureAwait(false);
        }

        List<string> closing =
            batch.Ddls.IsEmpty ? [] : await _ddls.ExecuteAsync(_lanes[0], batch, stop).ConfigureAwait(false);
        return await _writer.PrepareAsync(batch, closing, stop).ConfigureAwait(false);
    }

    private async ValueTask ExplainedAsync(Func<Task> work)
    {
        try
        {
            await work().ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            await _lanes.ShrinkAsync(0).ConfigureAwait(false);
            if (failure is BinlogException or IOException or SocketException)
            {
                throw ServerErrors.Explain(_server, failure);
            }

            throw;
        }
    }
}

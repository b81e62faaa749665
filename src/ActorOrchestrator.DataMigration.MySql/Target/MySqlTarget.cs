using System.Net.Sockets;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Ddl;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>A MySQL, MariaDB or TiDB server as the target of one subtask.</summary>
/// <remarks>Every failure closes all connections, and every new connection begins with a takeover. So nothing depends
/// on what an earlier connection was doing.</remarks>
internal sealed class MySqlTarget : ITarget
{
    private readonly DatabaseServer _server;
    private readonly CheckpointStore _store;
    private readonly Lanes _lanes;
    private readonly BatchWriter _writer;
    private readonly DdlExecutor _ddls;

    public MySqlTarget(ConnectorContext context)
    {
        _server = context.To.Server ?? throw new ArgumentException("The target names no server.", nameof(context));
        _store = new CheckpointStore(context);
        _lanes = new Lanes(context, _server, _store);
        _writer = new BatchWriter(context, _lanes, _store);
        _ddls = new DdlExecutor(context, _store);
    }

    public BatchOptions Batching { get; } = new(TargetLimits.BatchRows, TargetLimits.BatchBytes, ReadsAhead: true);

    public long UnmatchedRows => _writer.UnmatchedRows;

    public async ValueTask<Checkpoint> ReadCheckpointAsync(CancellationToken cancellationToken)
    {
        Checkpoint found = Checkpoint.None;
        await ExplainedAsync(async () =>
        {
            await ConnectAsync(cancellationToken).ConfigureAwait(false);
            found = await _store.ReadAsync(_lanes[0], cancellationToken).ConfigureAwait(false);
        }).ConfigureAwait(false);
        return found;
    }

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
        });

    public async ValueTask<ImmutableArray<string>> GetWarningsAsync(
        IEnumerable<TableName> tables, CancellationToken cancellationToken)
    {
        ImmutableArray<string> found = [];
        await ExplainedAsync(async () => found = await TargetTriggers
            .FindAsync(tables, sql => _lanes[0].QueryAsync(sql, cancellationToken)).ConfigureAwait(false))
            .ConfigureAwait(false);
        return found;
    }

    public ValueTask DisposeAsync() => _lanes.DisposeAsync();

    private async Task ConnectAsync(CancellationToken stop)
    {
        await _lanes.ShrinkAsync(0).ConfigureAwait(false);
        await _lanes.TakeOverAsync(stop).ConfigureAwait(false);
        await _writer.RecoverAsync(stop).ConfigureAwait(false);
    }

    private async Task<BatchWriter.Prepared> PrepareAsync(DownstreamBatch batch, CancellationToken stop)
    {
        if (_lanes.Count is 0)
        {
            await ConnectAsync(stop).ConfigureAwait(false);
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
            if (failure is MySqlException or IOException or SocketException)
            {
                throw ServerErrors.Explain(_server, failure);
            }

            throw;
        }
    }
}

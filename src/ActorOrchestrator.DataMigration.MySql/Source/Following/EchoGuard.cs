using System.Text;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Stops a subtask whose own transactions have come back to its source through replication.</summary>
/// <remarks>Each of them begins by updating the subtask's checkpoint, so it is recognized before its rows are read.
/// </remarks>
internal sealed class EchoGuard(SourceScope scope, SourceMonitor source)
{
    private readonly byte[] _subtask = Encoding.ASCII.GetBytes(SqlText.Digest(scope.Config.Task, scope.Config.Source));
    private object? _checkedTables;
    private bool _isOwnTransaction;

    public void OnBegin() => _isOwnTransaction = false;

    /// <exception cref="RunnerException">AO-CHK-4820.</exception>
    public void OnRows(TableName table, RowsEvent rows)
    {
        if (IsOwnCheckpoint(table, rows))
        {
            _isOwnTransaction = true;
            ThrowIfLoop();
        }
        else if (_isOwnTransaction && scope.Moves(table))
        {
            throw new RunnerException(
                OwnWrites.Code,
                $"Source {scope.Config.Source} has replicated the task's own writes to {table} from the target, so "
                + "both servers may have extra rows. Correct those and target-database, and start the task again with "
                + "--remove-meta.");
        }
    }

    // A checkpoint that was written on the source itself is of the same server as the target, which OwnWrites knows,
    // or of a task with the same name in another cluster.
    private bool IsOwnCheckpoint(TableName table, RowsEvent rows)
    {
        if (rows.ServerId == source.Server.Id || rows.Change is not RowsKind.Update
            || !table.Table.Is(MetaTables.CheckpointName) || !scope.IsInternal(table.Schema))
        {
            return false;
        }

        RowReader reader = rows.Read();
        return reader.MoveNext() && reader.Before[0] is { Kind: ValueKind.Bytes or ValueKind.Text } subtask
            && subtask.GetBytes().Span.SequenceEqual(_subtask);
    }

    /// <summary>While the source replicates, the next rows would come back too. A promoted one has only old echoes.
    /// </summary>
    private void ThrowIfLoop()
    {
        SourceState state = source.State;
        if (state.Replication.IsStarted && !ReferenceEquals(_checkedTables, state.Tables))
        {
            OwnWrites.ThrowIfLoop(
                scope.Config, state.Tables.Keys.Select(table => (TableName)table), state.Replication.Filter);
            _checkedTables = state.Tables;
        }
    }
}

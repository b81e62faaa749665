using ActorOrchestrator.DataMigration.Workers.Downstream.Rows;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>Applies the changes of one batch to one table.</summary>
/// <param name="name">Its name.</param>
/// <param name="before">What it was.</param>
/// <param name="isRepeated">See <see cref="DownstreamBatch.IsRepeated"/>.</param>
/// <param name="scratch">For rows that do not fit into memory; null keeps all of them there.</param>
internal sealed class TableEditor(TableName name, DownstreamTable before, bool isRepeated, ScratchSpace? scratch)
{
    private readonly Dictionary<RowKind, RowLayout> _layouts = new(ReferenceEqualityComparer.Instance);
    private RowSet.Builder _rows = new(before.Rows, scratch);
    private ImmutableArray<int> _key = RowKey.Columns(name, before.Schema);
    private long _collisions = before.Collisions;
    private DdlChange? _ddl;

    public TableSchema Schema { get; private set; } = before.Schema;

    /// <summary>Updates and deletes that found no row.</summary>
    public long UnmatchedRows { get; private set; }

    public static RunnerException Conflict(DdlChange ddl, string reason) => new(
        "AO-WRK-4234",
        $"{ddl.Sql} at {ddl.Position} cannot be executed: {reason} Change the target table, or replace the "
        + "statement: ao dm statement replace <task> -s <source>.")
    {
        Statement = $"{ddl.Position}",
    };

    /// <summary>Changes the schema, and carries all rows over.</summary>
    public HistoryOutcome Execute(DdlStatement statement, DdlChange ddl)
    {
        DdlResult result = statement.Try(Schema);
        if (result.Effect is DdlEffect.Conflict && statement is CreateTable create)
        {
            // Another shard has created it with other columns: the table has to hold the rows of both.
            SchemaJoin join = SchemaLattice.Join(Schema, create.Schema);
            result = join.Schema is null ? DdlResult.Conflict(Schema, join.Reason)
                : join.Schema.Equals(Schema) ? DdlResult.Already(Schema)
                : DdlResult.Changed(join.Schema);
        }

        switch (result.Effect)
        {
            case DdlEffect.Conflict:
                throw Conflict(ddl, result.Reason);
            case DdlEffect.AlreadyApplied:
                return HistoryOutcome.AlreadyApplied;
            case DdlEffect.Changed when statement.Kind is DdlKind.TruncateTable:
                _rows = new(RowSet.Empty, scratch);
                return HistoryOutcome.Executed;
            default:
                Carry(result.Schema!, statement, ddl);
                return HistoryOutcome.Executed;
        }
    }

    public void Write(RowChange change)
    {
        FindKeys();
        if (!_layouts.TryGetValue(change.Kind, out RowLayout? layout))
        {
            _layouts[change.Kind] = layout = new RowLayout(change, Schema, _key, isRepeated);
        }

        string? oldKey = layout.OldKey(change);
        DownstreamRow? old = oldKey is null ? null : _rows.Find(oldKey);
        if (oldKey is not null && (old is null || change.Kind.Names.IsEmpty))
        {
            // A row of another shard may have taken its key, and may have been deleted since.
            if (old is null && change.Kind.MustExist && _collisions is 0)
            {
                throw Missing(change);
            }

            UnmatchedRows += old is null ? 1 : 0;
            _rows.Replace(oldKey, old, row: null);
            return;
        }

        ImmutableArray<string> values = layout.Values(change, old);
        string key = RowKey.Of(values, _key);
        if (!Same(key, oldKey))
        {
            if (oldKey is not null)
            {
                _rows.Replace(oldKey, old, row: null);
            }

            old = _rows.Find(key);
            _collisions += old is not null && old.Origin != change.Kind.Origin ? 1 : 0;
        }

        _rows.Replace(key, old, new DownstreamRow(values, change.Kind.Origin, change.Position));
    }

    public DownstreamTable Finish()
    {
        FindKeys();
        return new DownstreamTable(Schema) { Rows = _rows.ToImmutable(), Collisions = _collisions };
    }

    /// <summary>Puts rows under the keys that they have since the last DDL. Between two of them a table may have none.
    /// </summary>
    private void FindKeys()
    {
        if (_ddl is not { } ddl)
        {
            return;
        }

        _ddl = null;
        ImmutableArray<int> key = RowKey.Columns(name, Schema);
        if (key.SequenceEqual(_key))
        {
            return;
        }

        RowSet rows = _rows.ToImmutable();
        _rows = new(RowSet.Empty, scratch);
        foreach (DownstreamRow row in rows.Values)
        {
            string itsKey = RowKey.Of(row.Values, key);
            DownstreamRow? other = _rows.Find(itsKey);
            if (other is not null && other.Origin == row.Origin && !isRepeated)
            {
                throw RowCarrier.Misfit(
                    ddl, $"the rows at {other.Position} and {row.Position} of {row.Origin.Table} would get the same "
                        + "key.");
            }

            _rows.Replace(itsKey, other, row);
        }

        _collisions += rows.Count - _rows.Count;
        _key = key;
    }

    private void Carry(TableSchema after, DdlStatement statement, DdlChange ddl)
    {
        var carrier = new RowCarrier(Schema, after, statement, ddl, isRepeated);
        if (!carrier.IsIdle)
        {
            IEnumerable<PackedRow> carried =
                _rows.ToImmutable().Select(row => PackedRow.Of(row.Key, carrier.Carry(row.Value)));
            _rows = new(RowSet.Of(carried, scratch), scratch);
        }

        Schema = after;
        _layouts.Clear();
        _ddl = ddl;

        // Until rows are looked for they stand under their old keys; -1 is a column whose values were others then.
        _key = [.. _key.Select(carrier.PlaceOf)];
    }

    private RunnerException Missing(RowChange change) => new(
        "AO-WRK-4237",
        $"The row of {change.Kind.Origin.Table} that the event at {change.Position} "
        + $"{(change.Kind.Names.IsEmpty ? "deletes" : "changes")} is not in {name}: no row there has its key "
        + $"{Schema.Key!.ColumnList}. Nothing was written. If the line is wrong, repair it, and run ao dm task resume "
        + "<task>. If rows were never copied, start the task again with --remove-meta and task-mode: all.");

    private static bool Same(string one, string? other) => string.Equals(one, other, StringComparison.Ordinal);
}

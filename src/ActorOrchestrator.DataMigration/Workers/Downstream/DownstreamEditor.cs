using ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>Applies the changes of one batch to the tables of a state.</summary>
internal sealed class DownstreamEditor(DownstreamState before, DownstreamBatch batch, ScratchSpace? scratch)
{
    private readonly Dictionary<TableName, TableEditor?> _tables = [];
    private readonly List<ExecutedDdl> _history = [];

    public void Execute(DdlChange ddl)
    {
        DdlStatement statement = DdlStatement.Parse(ddl.Sql) is [var only]
            ? only
            : throw new DdlException("AO-DDL-5204", $"\"{ddl.Sql}\" is not a single statement.");
        HistoryOutcome outcome = HistoryOutcome.Skipped;
        if (!ddl.IsSkipped)
        {
            outcome = ddl.Target.Table is "" ? ExecuteOnSchema(statement) : ExecuteOnTable(ddl, statement);
        }

        _history.Add(new ExecutedDdl(ddl.Target, ddl.Sql, batch.Task, batch.Source, ddl.Position, outcome));
    }

    public void Write(RowChange row)
    {
        TableEditor table = Find(row.Kind.Target) ?? throw new RunnerException(
            "AO-WRK-4215",
            $"{row.Kind.Target} no longer exists in the target, but a row of {row.Kind.Origin.Table} at {row.Position} "
            + "goes there. Create it with a CREATE TABLE in the log, or start the task again with --remove-meta.");
        table.Write(row);
    }

    public DownstreamState Finish()
    {
        var tables = before.Tables.ToBuilder();
        foreach ((TableName name, TableEditor? table) in _tables)
        {
            if (table is null)
            {
                tables.Remove(name);
            }
            else
            {
                tables[name] = table.Finish();
            }
        }

        Trim(tables);
        return before with
        {
            Tables = tables.ToImmutable(),
            UnmatchedRows = _tables.Values.Sum(table => table?.UnmatchedRows ?? 0),
            History = _history.Count is 0 ? before.History
                : [.. before.History.Concat(_history).TakeLast(Limits.DdlHistory)],
        };
    }

    private static bool IsIn(TableName name, string schema) => name.Schema.Equals(schema, StringComparison.Ordinal);

    /// <summary>All tables share the memory: those that hold the most move their rows to disk.</summary>
    private void Trim(ImmutableSortedDictionary<TableName, DownstreamTable>.Builder tables)
    {
        while (scratch is not null && tables.Values.Sum(table => table.Rows.MemoryBytes) > scratch.MemoryBytes)
        {
            (TableName name, DownstreamTable largest) = tables.MaxBy(table => table.Value.Rows.MemoryBytes);
            tables[name] = largest with { Rows = largest.Rows.Spill(scratch) };
        }
    }

    private HistoryOutcome ExecuteOnSchema(DdlStatement statement)
    {
        if (statement.Kind is DdlKind.DropSchema)
        {
            foreach (TableName name in before.Tables.Keys.Where(name => IsIn(name, statement.Table.Schema)))
            {
                _tables[name] = null;
            }
        }

        return HistoryOutcome.Executed;
    }

    private HistoryOutcome ExecuteOnTable(DdlChange ddl, DdlStatement statement)
    {
        TableEditor? table = Find(ddl.Target);
        if (table is not null && statement.Kind is not DdlKind.DropTable)
        {
            return table.Execute(statement, ddl);
        }

        DdlResult result = statement.Try(table?.Schema);
        if (result.Effect is DdlEffect.Conflict)
        {
            throw TableEditor.Conflict(ddl, result.Reason);
        }

        _tables[ddl.Target] = result.Schema is { } schema
            ? new TableEditor(ddl.Target, new DownstreamTable(schema), batch.IsRepeated, scratch)
            : null;
        return result.Effect is DdlEffect.Changed ? HistoryOutcome.Executed : HistoryOutcome.AlreadyApplied;
    }

    private TableEditor? Find(TableName name)
    {
        if (!_tables.TryGetValue(name, out TableEditor? table))
        {
            table = before.Tables.TryGetValue(name, out DownstreamTable? there)
                ? new TableEditor(name, there, batch.IsRepeated, scratch)
                : null;
            _tables[name] = table;
        }

        return table;
    }
}

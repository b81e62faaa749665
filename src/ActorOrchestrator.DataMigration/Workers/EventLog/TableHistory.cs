using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Finds out which tables a source has at a place of its log that a task has not followed up to there: it
/// begins there, or its file was corrected, and a table is moved from now on.</summary>
/// <param name="files">The source.</param>
/// <param name="config">Of the subtask.</param>
internal sealed class TableHistory(ISourceFiles files, SubtaskConfig config)
{
    private readonly string _source = config.From.Directory;
    private readonly Dictionary<TableName, TableSchema> _tables = [];

    /// <summary>Reads what lies beside the log, and all statements in it up to a place.</summary>
    /// <exception cref="RunnerException">A file beside the log describes no table, or the log cannot be read.
    /// </exception>
    public IReadOnlyDictionary<TableName, TableSchema> At(LogPosition place, CancellationToken stop)
    {
        foreach (string name in files.List($"{_source}/schema")
            .Where(name => name.EndsWith(".sql", StringComparison.OrdinalIgnoreCase)))
        {
            CreateTable create = SyncCore.Describe(name, files.ReadText($"{_source}/schema/{name}"));
            _tables[create.Table] = create.Schema;
        }

        var log = new LogReader(files, $"{_source}/log");
        if (config.Mode is not TaskMode.Incremental && place > LogPosition.Start)
        {
            // What lies beside the log is as old as the dump.
            log.Seek(DumpCopy.PositionOf(files, $"{_source}/dump"));
        }

        while (log.Position < place && log.Next() is { } next)
        {
            stop.ThrowIfCancellationRequested();
            foreach (DdlStatement statement in next is LogEvent.Ddl ddl ? StatementsOf(ddl) : [])
            {
                Apply(statement);
            }
        }

        return _tables;
    }

    /// <returns>None for what nobody can read: it is about something else than tables, or an operator has skipped it.
    /// </returns>
    private static ImmutableArray<DdlStatement> StatementsOf(LogEvent.Ddl ddl)
    {
        try
        {
            return DdlStatement.Parse(ddl.Sql, ddl.Schema);
        }
        catch (DdlException)
        {
            return [];
        }
    }

    private void Apply(DdlStatement statement)
    {
        TableSchema? before = _tables.GetValueOrDefault(statement.Table);
        switch (statement)
        {
            case SchemaStatement { Kind: DdlKind.DropSchema } drop:
                foreach (TableName table in _tables.Keys.ToArray().Where(table =>
                    table.Schema.Equals(drop.Schema, StringComparison.Ordinal)))
                {
                    _tables.Remove(table);
                }

                break;
            case SchemaStatement:
                break;
            case RenameTable rename:
                Set(rename.Table, null);
                Set(rename.To, before);
                break;
            case CreateTableLike like:
                Set(like.Table, before ?? _tables.GetValueOrDefault(like.Like));
                break;
            default:
                // After a statement that contradicts the table nobody knows what it is like.
                DdlResult result = statement.Try(before);
                Set(statement.Table, result.Effect is DdlEffect.Conflict ? null : result.Schema);
                break;
        }
    }

    private void Set(TableName table, TableSchema? schema)
    {
        if (schema is null)
        {
            _tables.Remove(table);
        }
        else
        {
            _tables[table] = schema;
        }
    }
}

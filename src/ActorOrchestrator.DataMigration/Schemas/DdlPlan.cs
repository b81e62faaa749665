namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>Works out the statement of a step; see <see cref="DdlStep.Plan"/>.</summary>
internal sealed class DdlPlan(DdlStep step, ServerDialect dialect, bool hasRows)
{
    /// <summary>Functions whose results another server cannot repeat.</summary>
    private static readonly ImmutableArray<string> Unrepeatable =
    [
        "uuid", "uuid_short", "uuid_v4", "uuid_v7", "sys_guid", "rand", "random_bytes", "sysdate", "nextval", "user",
        "current_user", "session_user", "system_user", "connection_id", "database", "schema", "version",
    ];

    /// <summary>Functions that give the time of the statement.</summary>
    private static readonly ImmutableArray<string> Clocks =
    [
        "current_timestamp", "current_date", "current_time", "now", "curdate", "curtime", "utc_timestamp", "utc_date",
        "utc_time", "unix_timestamp", "localtime", "localtimestamp",
    ];

    /// <summary>Whether it adds the indexes that a copy has left for last. A person may have done that meanwhile, or
    /// dropped the table.</summary>
    private bool IsDeferred => step is { Kind: DdlKind.AlterTable, Origin: { IsUnlogged: true, IsCorrection: false } };

    private ShardKeys Shards => new(step.Origin?.Shards ?? []);

    /// <exception cref="DdlException">The step does not fit the table.</exception>
    public string? For(string? shown)
    {
        DdlStatement[] parts = [.. Parts()];
        return (parts.FirstOrDefault(), shown) switch
        {
            (null, _) => null,
            (SchemaStatement { Kind: DdlKind.AlterSchema, Charset.IsNone: true }, _) or (DropTable, null) => null,
            (SchemaStatement database, _) => ($"{(database with { Charset = Charset.None }).ToSql(step.Target)} "
                + TableText.Of(dialect.Of(database.Charset))).TrimEnd(),
            (AddIndex, null) when IsDeferred => null,
            (CreateTable create, null) => TableText.Create($"{step.Target}", dialect.Of(Shards.Extend(create.Schema))),
            (_, null) => throw new DdlException("AO-DDL-5205", "there is no such table."),
            (CreateTable or AlterTable, { } table) => Alter(Draft(table, parts), parts),
            _ => step.Sql[0],
        };
    }

    /// <summary>What a table that exists is to become.</summary>
    /// <exception cref="DdlException">The step does not fit the table.</exception>
    public TableDraft Draft(string shown) => Draft(shown, Parts());

    /// <summary>Whether adding a column gives existing rows values that another server cannot repeat.</summary>
    /// <param name="isSpread">See <see cref="DdlOrigin.IsSpread"/>.</param>
    public static bool HasUnloggedValues(ColumnSchema column, TableSchema table, bool isSpread) =>
        column.IsAutoIncrement || (column.Default is { IsExpression: true, Text: var text }
            && (Calls(text, Unrepeatable, table) || (isSpread && Calls(text, Clocks, table))));

    public static bool NamesColumn(string expression, TableSchema table)
    {
        for (var reader = new DdlReader(expression); !reader.IsAtEnd; _ = reader.Any())
        {
            if (reader.Peek(0) is { Kind: TokenKind.Word or TokenKind.Name } token
                && table.Column(token.Text.ToLowerInvariant()) is not null)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether an expression uses one of some functions. A column may have the name of one.</summary>
    private static bool Calls(string expression, ImmutableArray<string> functions, TableSchema table)
    {
        for (var reader = new DdlReader(expression); !reader.IsAtEnd; _ = reader.Any())
        {
            if (functions.Any(name => reader.Is(name) && (reader.Is("(", 1) || table.Column(name) is null)))
            {
                return true;
            }
        }

        return false;
    }

    private IEnumerable<DdlStatement> Parts() => WrittenParts().Select(part => part switch
    {
        CreateTable create when step.DefersKeys => create with
        {
            Schema = create.Schema.WithForeignKeys(create.Schema.ForeignKeys.Where(key => key.Cascades)),
        },
        AddForeignKey { Key.Cascades: false } when step.DefersKeys => null,
        _ => part,
    }).OfType<DdlStatement>();

    /// <summary>The written parts that the normal forms stand for: a lock may have left out others.</summary>
    private IEnumerable<DdlStatement> WrittenParts()
    {
        List<string> wanted = [.. step.Sql];
        IEnumerable<DdlStatement>? detailed =
            step.Origin?.Mirror?.Parts ?? step.Origin?.Statements.SelectMany(written => written.Read());
        foreach (DdlStatement part in detailed ?? [])
        {
            if (part is MoveColumn || (part is not ForeignKeyChange && wanted.Remove(part.ToSql(step.Target))))
            {
                yield return part;
            }
        }

        foreach (DdlStatement part in wanted.SelectMany(sql => new WrittenDdl(sql).Read()))
        {
            yield return part;
        }
    }

    private TableDraft Draft(string shown, IEnumerable<DdlStatement> parts)
    {
        var table = TableSchema.Parse(shown);
        var draft = new TableDraft(
            table.WithForeignKeys(table.ForeignKeys.Select(key => key.In(step.Target.Schema))), dialect, Shards,
            step.Origin?.Mirror?.Before);
        foreach (IndexSchema key in step.Origin?.Loss?.In(draft.Before) ?? [])
        {
            draft.Apply(new DropIndex(step.Target, key.Name));
        }

        foreach (DdlStatement part in parts)
        {
            if (part is CreateTable create)
            {
                draft.Hold(create.Schema);
            }
            else if (!(IsDeferred && part is AddIndex add && table.Index(add.Index.Name) is not null))
            {
                draft.Apply(WithDetails(part, draft.After));
            }
        }

        draft.Complete();
        return draft;
    }

    /// <summary>A definition that a lock has worked out has no comment and no capitals, so the column keeps its own.
    /// </summary>
    private DdlStatement WithDetails(DdlStatement part, TableSchema table)
    {
        if (step.Origin is not { IsSpread: true } origin || part is not ModifyColumn change
            || table.Column(change.Definition.Column.Name) is not { } there
            || origin.Statements.SelectMany(one => one.Read()).OfType<ModifyColumn>()
                .Any(written => written.ToSql(step.Target).Is(change.ToSql(step.Target))))
        {
            return part;
        }

        return change with { Definition = new(change.Definition.Column with { Details = there.Details }) };
    }

    private string? Alter(TableDraft draft, DdlStatement[] parts)
    {
        // As it was added, and as later parts have left it: the first may have a default that the server lacks.
        IEnumerable<ColumnSchema> added = parts.OfType<AddColumn>().Select(add => add.Definition.Column)
            .Concat(draft.After.Columns)
            .Where(column => draft.After.Column(column.Name) is not null && draft.OriginOf(column.Name) is null);
        if (hasRows && step.Origin is { IsAlone: true } or { MeetsRemains: true })
        {
            RequireSameDefaults(draft);
        }

        string? sql = AlterText.Of(step.Target, draft);
        return hasRows && step.Kind is DdlKind.AlterTable
            && added.FirstOrDefault(column => IsUnlogged(column, draft.After)) is { } unlogged
                ? throw Unlogged(unlogged)
                : sql;
    }

    private bool IsUnlogged(ColumnSchema column, TableSchema table) =>
        HasUnloggedValues(column, table, step.Origin is { IsSpread: true });

    /// <summary>Another shard has added the column, so this one's rows have the default that it has in the target.
    /// </summary>
    private void RequireSameDefaults(TableDraft draft)
    {
        static bool IsNull(ColumnSchema column) => column is { IsNullable: true, Default: null };

        // Without remains, an operator may have added the column to accept the difference.
        bool Differs(ColumnSchema there, ColumnSchema added) => IsNull(there) != IsNull(added)
            || (step.Origin!.MeetsRemains && FillsOtherwise(there, added, draft.After));

        IEnumerable<DdlStatement> written = step.Origin!.Statements.SelectMany(one => one.Read());
        IEnumerable<AddColumn> executed =
            written.OfType<AddColumn>().Where(one => step.Sql.Contains(one.ToSql(step.Target), StringComparer.Ordinal));
        foreach (AddColumn add in executed)
        {
            if (draft.OriginOf(add.Column) is { Generated: null } there && Differs(there, add.Definition.Column))
            {
                throw new RunnerException(
                    DdlStep.UnloggedValuesCode,
                    $"The statement at {step.Position} adds the column {Quoted.Write(there.Spelled)}, which "
                    + $"{step.Target} already has. The rows of this shard would keep the values that its default has "
                    + $"given them. For the source's values, copy the table again: {Remedy.Copy(step.Target)}. "
                    + DdlStep.HowToKeepValues)
                {
                    Statement = step.Position,
                };
            }
        }
    }

    /// <summary>The draft compares the constant defaults that both columns declare.</summary>
    private bool FillsOtherwise(ColumnSchema there, ColumnSchema added, TableSchema table) =>
        there.IsUpdateTime || added.IsUpdateTime || IsUnlogged(there, table) || IsUnlogged(added, table)
        || (added is { Default: null, IsNullable: false } && there.Default is { } has
            && has != there.StandardDefault());

    private RunnerException Unlogged(ColumnSchema column) => new(
        DdlStep.UnloggedValuesCode,
        $"The statement at {step.Position} adds the column {Quoted.Write(column.Spelled)}. The values that the source "
        + "gave its rows there are not in the binlog, and the target would compute different ones. To accept that, run "
        + $"on the target: ALTER TABLE {step.Target} ADD COLUMN "
        + $"{TableText.Of(dialect.Of(column), Charset.None)}{(column.IsAutoIncrement ? " UNIQUE" : "")}; then run ao "
        + $"dm task resume <task>. For the source's values, copy the table again: {Remedy.Copy(step.Target)}.")
    {
        Statement = step.Position,
    };
}

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>What ALTER statements do to a table of a source.</summary>
/// <param name="Parts">Those that count, in order.</param>
/// <param name="After">The table afterwards, with its columns in the source's order.</param>
/// <param name="Statements">With what only the table tells: <see cref="WrittenDdl.FirstTimestamp"/>.</param>
internal sealed record Alteration(
    ImmutableArray<DdlStatement> Parts, TableSchema After, ImmutableArray<WrittenDdl> Statements)
{
    /// <summary><see cref="Parts"/>, with those that place columns.</summary>
    public ImmutableArray<DdlStatement> AllParts { get; private init; }

    /// <param name="isMirrored">Whether the keys get the names that the source's server has given them.</param>
    /// <exception cref="DdlException">A statement cannot be read, or does not fit.</exception>
    public static Alteration Of(IEnumerable<WrittenDdl> statements, TableSchema schema, bool isMirrored = false)
    {
        List<DdlStatement> counted = [];
        List<WrittenDdl> completed = [];
        foreach (WrittenDdl written in statements)
        {
            Func<WrittenDdl, TableSchema, List<DdlStatement>, TableSchema> apply =
                isMirrored && written.Session is not null ? Resolve : Apply;
            string? first = written.Session is { ImplicitTimestamps: true }
                ? apply(written, schema, []).Columns.FirstOrDefault(column => column.Type.Name is "TIMESTAMP")?.Name
                : null;
            completed.Add(written with { FirstTimestamp = first });
            schema = apply(completed[^1], schema, counted);
        }

        return new Alteration([.. counted.Where(part => part is not MoveColumn)], schema, [.. completed])
        {
            AllParts = [.. counted],
        };
    }

    /// <summary><see cref="After"/> with its new TIMESTAMP defaults in UTC, as all values are: a row that lacks such a
    /// column gets its default from here.</summary>
    public TableSchema InUtc()
    {
        if (Statements is not [{ Session.TimeZone: ['+' or '-', ..] and not "+00:00" and var offset }])
        {
            return After;
        }

        IEnumerable<string?> defined = Parts.Select(part => part switch
        {
            AddColumn add => add.Column,
            ModifyColumn change => change.Definition.Column.Name,
            SetDefault set => set.Column,
            _ => null,
        });
        TableSchema schema = After;
        foreach (ColumnSchema column in After.Columns.IntersectBy(defined, one => one.Name, StringComparer.Ordinal))
        {
            if (column is { Type.Name: "TIMESTAMP", Default: { IsExpression: false } local }
                && !LocalTimes.HasOffset(local.Written ?? "")
                && ValueFit.Fit(column.Type, JsonText.Of(local.Text + offset)) is { } utc)
            {
                schema = schema.Replace(column, column with { Default = new DefaultValue(JsonText.Read(utc)) });
            }
        }

        return schema;
    }

    private static TableSchema Resolve(WrittenDdl written, TableSchema before, List<DdlStatement> counted)
    {
        var parser = new DdlParser(written);
        AlterTable[] parts = [.. parser.Statement().OfType<AlterTable>().Where(part => !part.IsIdleIn(before))];

        // The session knows only the present engine, which a later statement of a backlog may have chosen.
        bool ignoresKeys = parser.NamesOtherEngine ?? before.Details.IgnoresForeignKeys;
        parts = [.. ForeignKeyNames.AsExecuted(written, parts, before)];
        parts = [.. parts.Where(part => !(ignoresKeys && part is AddForeignKey))];
        HashSet<string> defined =
        [
            with(StringComparer.Ordinal),
            .. parts.OfType<AddColumn>().Select(add => add.Column).Where(IsNew),
            .. parts.OfType<ModifyColumn>().Select(change => change.Definition.Column.Name),
        ];
        (List<AlterTable> resolved, TableSchema after) = KeyResolver.Resolve(
            [.. parts.Where(part => part is not MoveColumn move || defined.Contains(move.Column))],
            before,
            written.Session!);
        counted.AddRange(resolved);
        return after.IgnoringForeignKeys(ignoresKeys);

        bool IsNew(string column) => before.Column(column) is null || parts.Any(part => part switch
        {
            DropColumn drop => drop.Column.Is(column),
            RenameColumn rename => rename.Column.Is(column),
            ModifyColumn change => change.Column.Is(column),
            _ => false,
        });
    }

    private static TableSchema Apply(WrittenDdl written, TableSchema before, List<DdlStatement> counted)
    {
        TableSchema schema = before;
        HashSet<string> defined = new(StringComparer.Ordinal);
        foreach (AlterTable part in written.Read().OfType<AlterTable>())
        {
            if (part is AddIndex implied && implied.IsNeedless(schema))
            {
                continue;
            }

            if (written.Session is not null && part.IsIdleIn(before))
            {
                // Other shards may need it, and wait for this one to name it too.
                if (part.Try(schema).Effect is DdlEffect.AlreadyApplied)
                {
                    counted.Add(part);
                }
            }
            else if (part is not MoveColumn move || defined.Contains(move.Column))
            {
                _ = part is AddColumn add && schema.Column(add.Column) is null && defined.Add(add.Column);
                _ = part is ModifyColumn change && defined.Add(change.Definition.Column.Name);
                schema = part.Apply(schema)!;
                counted.Add(part);
            }
        }

        return schema;
    }
}

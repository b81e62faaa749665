namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>What ALTER statements do to a table of a source.</summary>
/// <param name="Parts">Those that count, in order.</param>
/// <param name="After">The table afterwards, with its columns in the source's order.</param>
internal sealed record Alteration(ImmutableArray<DdlStatement> Parts, TableSchema After)
{
    /// <exception cref="DdlException">A statement cannot be read, or does not fit.</exception>
    public static Alteration Of(IEnumerable<WrittenDdl> statements, TableSchema schema)
    {
        var counted = ImmutableArray.CreateBuilder<DdlStatement>();
        foreach (WrittenDdl written in statements)
        {
            TableSchema before = schema;
            HashSet<string> defined = new(StringComparer.Ordinal);
            foreach (AlterTable part in written.Read().OfType<AlterTable>())
            {
                if (written.Session is not null && part.IsConditional && IsIdle(part, before))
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
        }

        return new Alteration([.. counted.Where(part => part is not MoveColumn)], schema);
    }

    /// <summary>MariaDB logs the parts that IF EXISTS or IF NOT EXISTS has made it leave out.</summary>
    private static bool IsIdle(AlterTable part, TableSchema table) => part switch
    {
        AddColumn add => table.Column(add.Column) is not null,
        DropColumn drop => table.Column(drop.Column) is null,
        ModifyColumn change => table.Column(change.Column) is null,
        RenameColumn rename => table.Column(rename.Column) is null,
        SetDefault set => table.Column(set.Column) is null,
        AddIndex { Index: var key } => table.Index(key.Name is "" ? key.Columns[0].Name : key.Name) is not null,
        RenameIndex rename => table.Index(rename.Index) is null,
        _ => false,
    };
}

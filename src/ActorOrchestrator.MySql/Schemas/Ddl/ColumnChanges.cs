namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>A column as a statement defines it: with the keys that stand beside its type.</summary>
/// <param name="Column">Its text takes the table's charset if it names none.</param>
/// <param name="IsUnique">Whether it gets a unique index of its name.</param>
/// <param name="IsPrimary">Whether it is the primary key.</param>
internal sealed record ColumnDefinition(ColumnSchema Column, bool IsUnique = false, bool IsPrimary = false)
{
    /// <summary>The place of its keys among those of the statement: see <see cref="IndexSchema.Order"/>.</summary>
    public int KeyOrder { get; init; }

    /// <summary>The keys that it brings along.</summary>
    public IEnumerable<IndexSchema> Keys()
    {
        if (IsPrimary)
        {
            yield return new IndexSchema(IndexSchema.Primary, [new IndexColumn(Column.Name)], IsUnique: true);
        }

        if (IsUnique)
        {
            yield return new IndexSchema("", [new IndexColumn(Column.Name)], IsUnique: true) { Order = KeyOrder };
        }
    }

    public override string ToString() =>
        $"{Column.ToSql(Charset.None)}{(IsUnique ? " UNIQUE" : "")}{(IsPrimary ? " PRIMARY KEY" : "")}";
}

/// <summary>ADD COLUMN.</summary>
internal sealed record AddColumn(QualifiedName Table, ColumnDefinition Definition) : AlterTable(Table)
{
    public string Column => Definition.Column.Name;

    protected override string Specification => $"ADD COLUMN {Definition}";

    protected override DdlResult Change(TableSchema before)
    {
        if (before.Column(Column) is not { } column)
        {
            return AddIndex.To(before.Add(Definition.Column), Definition.Keys(), before);
        }

        TableSchema redefined = before.Replace(column, Definition.Column);
        DdlResult wanted = AddIndex.To(redefined, Definition.Keys(), before);
        return wanted.Schema is { } schema && wanted.Effect is not DdlEffect.Conflict ? Join(before, schema) : wanted;
    }
}

/// <summary>DROP COLUMN. Its indexes lose it, and go when they are empty.</summary>
internal sealed record DropColumn(QualifiedName Table, string Column) : AlterTable(Table)
{
    /// <summary>Whether the same statement adds a column of this name, which takes its place in the indexes.</summary>
    public bool IsReplaced { get; init; }

    protected override string Specification => $"DROP COLUMN {Quoted.Write(Column)}";

    protected override DdlResult Change(TableSchema before)
    {
        if (before.Column(Column) is not { } column)
        {
            return DdlResult.Already(before);
        }

        if (before.Columns.Length is 1)
        {
            return DdlResult.Conflict(before, "a table needs at least one column.");
        }

        ImmutableArray<IndexSchema> indexes = IsReplaced ? before.Indexes :
        [
            .. before.Indexes.Select(index => index.Without(Column)).Where(index => !index.Columns.IsEmpty),
        ];
        return DdlResult.Changed(
            (indexes.SequenceEqual(before.Indexes) ? before : before.With(indexes)).Remove(column));
    }
}

/// <summary>MODIFY COLUMN, and CHANGE COLUMN with a new name: the definition replaces the old one.</summary>
internal sealed record ModifyColumn(QualifiedName Table, string Column, ColumnDefinition Definition) : AlterTable(Table)
{
    protected override string Specification => Column.Is(Definition.Column.Name)
        ? $"MODIFY COLUMN {Definition}"
        : $"CHANGE COLUMN {Quoted.Write(Column)} {Definition}";

    protected override DdlResult Change(TableSchema before)
    {
        string name = Definition.Column.Name;
        DdlResult renamed = new RenameColumn(Table, Column, name).Try(before);
        if (renamed.Effect is DdlEffect.Conflict || renamed.Schema?.Column(name) is not { } old)
        {
            return renamed;
        }

        TableSchema modified = renamed.Schema.Replace(old, Definition.Column);
        DdlResult result = AddIndex.To(modified, Definition.Keys(), before);
        bool isOther = before.Column(Column) is null && result.Effect is DdlEffect.Changed;
        return isOther ? DdlResult.Conflict(before, $"the column is {old.ToSql(before.Charset)}.") : result;
    }
}

/// <summary>RENAME COLUMN.</summary>
internal sealed record RenameColumn(QualifiedName Table, string Column, string To) : AlterTable(Table)
{
    /// <summary>The new name as it was written.</summary>
    public string? Spelled { get; init; }

    protected override string Specification => $"RENAME COLUMN {Quoted.Write(Column)} TO {Quoted.Write(To)}";

    protected override DdlResult Change(TableSchema before)
    {
        if (before.Column(Column) is not { } column)
        {
            return before.Column(To) is null ? Missing(before, Column) : DdlResult.Already(before);
        }

        ColumnSchema renamed = column with { Name = To, Details = column.Details with { Spelled = Spelled } };
        if (Column.Is(To))
        {
            return DdlResult.Already(Spelled is null ? before : before.Replace(column, renamed));
        }

        if (before.Column(To) is not null)
        {
            return DdlResult.Conflict(before, $"columns {Quoted.Write(Column)} and {Quoted.Write(To)} both exist.");
        }

        ImmutableArray<IndexSchema> indexes = [.. before.Indexes.Select(index => index.Renamed(Column, To))];
        IEnumerable<ForeignKey> keys = before.ForeignKeys.Select(
            key => key with { Columns = [.. key.Columns.Select(name => name.Is(Column) ? To : name)] });
        return DdlResult.Changed((indexes.SequenceEqual(before.Indexes) ? before : before.With(indexes))
            .Replace(column, renamed).WithForeignKeys(keys));
    }
}

/// <summary>ALTER COLUMN SET DEFAULT, or DROP DEFAULT.</summary>
/// <param name="Table">Which.</param>
/// <param name="Column">Which.</param>
/// <param name="Default">Null for none.</param>
internal sealed record SetDefault(QualifiedName Table, string Column, DefaultValue? Default) : AlterTable(Table)
{
    protected override string Specification => Default is { } value
        ? $"ALTER COLUMN {Quoted.Write(Column)} SET DEFAULT {value.ToSql(null)}"
        : $"ALTER COLUMN {Quoted.Write(Column)} DROP DEFAULT";

    protected override DdlResult Change(TableSchema before)
    {
        if (before.Column(Column) is not { } column)
        {
            return Missing(before, Column);
        }

        return Compare(before, before.Replace(column, column with { Default = Default?.For(column.Type) }));
    }
}

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>A part of ALTER TABLE about a foreign key.</summary>
internal abstract record ForeignKeyChange(QualifiedName Table) : DetailChange(Table);

/// <summary>ADD FOREIGN KEY. The index that it implies is an <see cref="AddIndex"/> before it.</summary>
internal sealed record AddForeignKey(QualifiedName Table, ForeignKey Key) : ForeignKeyChange(Table)
{
    /// <summary>The name behind FOREIGN KEY; empty for none.</summary>
    public string IndexName { get; init; } = "";

    protected override string Specification => $"ADD {Key}";

    protected override DdlResult Change(TableSchema before)
    {
        string name = Key.Name is "" ? ForeignKey.NextName(Table.Table, before.ForeignKeys) : Key.Name;
        bool exists = before.ForeignKeys.Any(key => key.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        return DdlResult.Already(
            exists ? before : before.WithForeignKeys(before.ForeignKeys.Add(Key with { Name = name })));
    }
}

/// <summary>DROP FOREIGN KEY.</summary>
internal sealed record DropForeignKey(QualifiedName Table, string Name) : ForeignKeyChange(Table)
{
    /// <summary>Whether it was written as DROP CONSTRAINT.</summary>
    public bool IsConstraint { get; init; }

    protected override string Specification => $"DROP FOREIGN KEY {Quoted.Write(Name)}";

    protected override DdlResult Change(TableSchema before)
    {
        // pt-online-schema-change adds and removes underscores in front, with each run.
        ForeignKey? found =
            before.ForeignKeys.FirstOrDefault(key => key.Name.Equals(Name, StringComparison.OrdinalIgnoreCase))
            ?? before.ForeignKeys.FirstOrDefault(key => !IsConditional
                && key.Name.TrimStart('_').Equals(Name.TrimStart('_'), StringComparison.OrdinalIgnoreCase));
        if (found is not null)
        {
            return DdlResult.Already(before.WithForeignKeys(before.ForeignKeys.Remove(found)));
        }

        // If it is one of the others under a wrong name, a target would go on with a cascade that has ended.
        return IsConditional || !before.ForeignKeys.Any(key => key.Cascades)
            ? DdlResult.Already(before)
            : DdlResult.Conflict(
                before,
                $"there is no foreign key {Quoted.Write(Name)}, only "
                + $"{string.Join(", ", before.ForeignKeys.Select(key => Quoted.Write(key.Name)))}.");
    }
}

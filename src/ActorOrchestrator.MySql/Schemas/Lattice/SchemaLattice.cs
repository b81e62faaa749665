namespace ActorOrchestrator.MySql.Schemas.Lattice;

/// <summary>The order of schemas: one is below another when the other has room for its rows and statements.</summary>
internal static class SchemaLattice
{
    /// <summary>How two schemas stand to each other. Columns count by name, in any order.</summary>
    public static SchemaOrder Compare(TableSchema left, TableSchema right)
    {
        if (left.Equals(right))
        {
            return new SchemaOrder(0);
        }

        var sides = new Sides();
        _ = TableMerge.Merge(sides, left, right);
        return sides.Order;
    }

    /// <summary>The least schema above both.</summary>
    public static SchemaJoin Join(TableSchema left, TableSchema right) => Join([left, right]);

    /// <summary>The least schema above all; a single one is its own. It costs by distinct schemas (L6), and their order
    /// decides only the order of the columns, and which conflict is named first.</summary>
    public static SchemaJoin Join(IEnumerable<TableSchema> schemas)
    {
        var known = new HashSet<TableSchema>();
        ImmutableArray<TableSchema> distinct = [.. schemas.Where(known.Add)];
        if (distinct.Length < 2)
        {
            return distinct.IsEmpty ? new SchemaJoin(null, "There is no schema.") : new SchemaJoin(distinct[0]);
        }

        var sides = new Sides();
        TableSchema all = distinct[0];
        foreach (TableSchema schema in distinct.AsSpan()[1..])
        {
            all = TableMerge.Merge(sides, all, schema);
        }

        // What concerns the whole is settled at the end. Done after each step, it would depend on the order: of (),
        // (c INT NOT NULL) and (c INT), the first two have the join (c INT NOT NULL DEFAULT 0), and all have (c INT).
        all = TableMerge.WithDefaults(all, distinct);
        string conflict = sides.Conflict ?? TableMerge.WhyNotValid(all) ?? "";
        return conflict.Length > 0 ? new SchemaJoin(null, conflict) : new SchemaJoin(all);
    }
}

/// <summary>How two schemas stand to each other.</summary>
/// <param name="Sign">-1, 0 or 1; null if they are incomparable.</param>
/// <param name="Reason">Why they are; empty if they are not.</param>
internal readonly record struct SchemaOrder(int? Sign, string Reason = "");

/// <summary>A join, or why there is none.</summary>
internal readonly record struct SchemaJoin(TableSchema? Schema, string Reason = "");

using ActorOrchestrator.MySql.Schemas.Lattice;

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>One statement with one specification. A list of them in the log is split into several.</summary>
/// <param name="Kind">What it does, as far as the coordination of shards cares.</param>
/// <param name="Table">What it is about; the table is empty for statements about a schema.</param>
internal abstract record DdlStatement(DdlKind Kind, QualifiedName Table)
{
    /// <summary>Reads a statement of a log.</summary>
    /// <param name="sql">One statement, maybe with several specifications. None are left of one that changes nothing
    /// but, for example, a comment.</param>
    /// <param name="schema">The schema of names without one.</param>
    /// <exception cref="DdlException">AO-DDL-5203, 5204 or 5205.</exception>
    public static ImmutableArray<DdlStatement> Parse(string sql, string schema = "") =>
        [.. WithoutDetails(new WrittenDdl(sql, schema).Read())];

    /// <summary>The parts that matter to a table of nothing but columns, indexes and rows.</summary>
    /// <exception cref="DdlException">AO-DDL-5203: one removes the rows of a partition.</exception>
    public static IEnumerable<DdlStatement> WithoutDetails(IEnumerable<DdlStatement> statements) =>
        statements.Where(statement => statement is ChangePartitions { RemovesRows: true } change
            ? throw change.Refusal()
            : statement is not DetailChange);

    /// <summary>The statement for another table, in one normal form: equal statements have equal texts.</summary>
    public abstract string ToSql(QualifiedName table);

    /// <summary>The schema of the table afterwards; null for none. What is applied already changes nothing, so that a
    /// statement may be repeated.</summary>
    /// <param name="before">Null if there is no such table.</param>
    /// <exception cref="DdlException">AO-DDL-5205: it does not fit the table.</exception>
    public virtual TableSchema? Apply(TableSchema? before)
    {
        DdlResult result = Try(before);
        return result.Effect is not DdlEffect.Conflict
            ? result.Schema
            : throw new DdlException("AO-DDL-5205", $"{ToSql(Table)}: {result.Reason}");
    }

    /// <summary>The same for a downstream table, on which another shard or an earlier run may have executed it (W10).
    /// </summary>
    /// <remarks>
    /// Who executes statements asks this one: <see cref="DdlEffect.Changed"/> has to be stored,
    /// <see cref="DdlEffect.AlreadyApplied"/> is only noted, <see cref="DdlEffect.Conflict"/> is AO-WRK-4234 with the
    /// reason. A column or table that exists with another definition gets room for both, if there is a join of them:
    /// shards may add the same column with and without a default.
    /// </remarks>
    public abstract DdlResult Try(TableSchema? before);

    /// <summary>Room for what there is and for what the statement wants.</summary>
    protected static DdlResult Join(TableSchema before, TableSchema wanted)
    {
        SchemaJoin join = SchemaLattice.Join(before, wanted);
        return join.Schema is { } schema
            ? Compare(before, schema)
            : DdlResult.Conflict(before, $"it exists with a different definition. {join.Reason}");
    }

    /// <summary>Changed, or already applied if the schema is equal; its details may be others.</summary>
    protected static DdlResult Compare(TableSchema before, TableSchema after) =>
        after.Equals(before) ? DdlResult.Already(after) : DdlResult.Changed(after);

    /// <summary>A name as SQL; one without a schema stands alone.</summary>
    protected static string Sql(QualifiedName name) => name.Schema.Length is 0 ? Quoted.Write(name.Table) : $"{name}";
}

/// <summary>What a statement makes of a table.</summary>
/// <param name="Effect">Whether it can be applied, and still has to be.</param>
/// <param name="Schema">Of the table afterwards; null for none. In a conflict the one before.</param>
/// <param name="Reason">Of a conflict, in words.</param>
internal readonly record struct DdlResult(DdlEffect Effect, TableSchema? Schema, string Reason = "")
{
    public static DdlResult Changed(TableSchema? schema) => new(DdlEffect.Changed, schema);

    public static DdlResult Already(TableSchema? schema) => new(DdlEffect.AlreadyApplied, schema);

    public static DdlResult Conflict(TableSchema? schema, string reason) => new(DdlEffect.Conflict, schema, reason);
}

/// <summary>How a statement and a table go together.</summary>
internal enum DdlEffect
{
    /// <summary>It changes the table.</summary>
    Changed,

    /// <summary>The table is as if the statement had been executed before.</summary>
    AlreadyApplied,

    /// <summary>The table has something else than the statement supposes.</summary>
    Conflict,
}

/// <summary>What a statement does, as far as the coordination of shards cares.</summary>
internal enum DdlKind
{
    /// <summary>Changes a table: columns, indexes, options.</summary>
    AlterTable,

    /// <summary>Creates a table.</summary>
    CreateTable,

    /// <summary>Deletes a table.</summary>
    DropTable,

    /// <summary>Deletes all rows of a table.</summary>
    TruncateTable,

    /// <summary>Gives a table another name.</summary>
    RenameTable,

    /// <summary>Creates a schema.</summary>
    CreateSchema,

    /// <summary>Changes a schema.</summary>
    AlterSchema,

    /// <summary>Deletes a schema.</summary>
    DropSchema,
}

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>CREATE TABLE.</summary>
/// <param name="Table">Which.</param>
/// <param name="Schema">What it has.</param>
/// <param name="IfMissing">Whether a source keeps a table that it has.</param>
internal sealed record CreateTable(QualifiedName Table, TableSchema Schema, bool IfMissing = false)
    : DdlStatement(DdlKind.CreateTable, Table)
{
    /// <summary>Its indexes and foreign keys as they were written; empty unless it was parsed.</summary>
    public ImmutableArray<AlterTable> Keys { get; init; } = [];

    public override string ToSql(QualifiedName table) =>
        $"CREATE TABLE {(IfMissing ? "IF NOT EXISTS " : "")}{Sql(table)} {Schema.Definition()}";

    public override TableSchema? Apply(TableSchema? before) =>
        before is not null && IfMissing ? before : base.Apply(before);

    public override DdlResult Try(TableSchema? before) =>
        before is null ? DdlResult.Changed(Schema) : Join(before, Schema);
}

/// <summary>CREATE TABLE … LIKE. Who knows the other table gets a statement to apply by <see cref="With"/>.
/// </summary>
internal sealed record CreateTableLike(QualifiedName Table, QualifiedName Like, bool IfMissing = false)
    : DdlStatement(DdlKind.CreateTable, Table)
{
    public CreateTable With(TableSchema like) =>
        new(Table, like.With(like.Details with { Counter = null, ForeignKeys = [] }), IfMissing);

    public override string ToSql(QualifiedName table) =>
        $"CREATE TABLE {(IfMissing ? "IF NOT EXISTS " : "")}{Sql(table)} LIKE {Sql(Like)}";

    public override DdlResult Try(TableSchema? before) =>
        DdlResult.Conflict(before, $"the schema of {Sql(Like)} is not known here.");
}

/// <summary>DROP TABLE.</summary>
internal sealed record DropTable(QualifiedName Table) : DdlStatement(DdlKind.DropTable, Table)
{
    public override string ToSql(QualifiedName table) => $"DROP TABLE {Sql(table)}";

    public override DdlResult Try(TableSchema? before) =>
        before is null ? DdlResult.Already(null) : DdlResult.Changed(null);
}

/// <summary>TRUNCATE TABLE: the rows go, the schema stays.</summary>
internal sealed record TruncateTable(QualifiedName Table) : DdlStatement(DdlKind.TruncateTable, Table)
{
    public override string ToSql(QualifiedName table) => $"TRUNCATE TABLE {Sql(table)}";

    public override DdlResult Try(TableSchema? before) =>
        before is null ? DdlResult.Conflict(null, "there is no such table.") : DdlResult.Changed(before);
}

/// <summary>RENAME TABLE. The schema is that of the table under its new name.</summary>
internal sealed record RenameTable(QualifiedName Table, QualifiedName To) : DdlStatement(DdlKind.RenameTable, Table)
{
    public override string ToSql(QualifiedName table) => $"RENAME TABLE {Sql(table)} TO {Sql(To)}";

    public override DdlResult Try(TableSchema? before) =>
        before is null ? DdlResult.Conflict(null, "there is no such table.") : DdlResult.Changed(before);
}

/// <summary>CREATE, ALTER or DROP DATABASE. It changes no table that there is.</summary>
/// <param name="Kind">Which of them.</param>
/// <param name="Schema">Its name.</param>
/// <param name="Charset">Of tables to come; none if it says nothing of it.</param>
internal sealed record SchemaStatement(DdlKind Kind, string Schema, Charset Charset)
    : DdlStatement(Kind, new QualifiedName(Schema, ""))
{
    /// <summary>Whether a server keeps a database that it has.</summary>
    public bool IfMissing { get; init; }

    public override string ToSql(QualifiedName table)
    {
        string name = Quoted.Write(table.Schema);
        string charset = Charset.IsNone ? "" : $" {Charset}";
        return Kind switch
        {
            DdlKind.CreateSchema => $"CREATE DATABASE IF NOT EXISTS {name}{charset}",
            DdlKind.AlterSchema => $"ALTER DATABASE {name}{charset}",
            _ => $"DROP DATABASE IF EXISTS {name}",
        };
    }

    public override DdlResult Try(TableSchema? before) =>
        DdlResult.Changed(Kind is DdlKind.DropSchema ? null : before);
}

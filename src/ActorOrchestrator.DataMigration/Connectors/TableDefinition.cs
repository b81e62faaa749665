namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>The columns and keys of a table. Immutable.</summary>
public sealed class TableDefinition
{
    internal TableDefinition(TableSchema schema)
    {
        Schema = schema;
        Names = [.. schema.Columns.Select(column => column.Name)];
    }

    /// <summary>The columns in the table's order, in lower case.</summary>
    public ImmutableArray<string> Names { get; }

    /// <summary>Their types in SQL, such as <c>INT UNSIGNED</c>.</summary>
    public ImmutableArray<string> Types => [.. Schema.Columns.Select(column => $"{column.Type}")];

    /// <summary>The columns of the primary key, or else of a unique key without NULL; empty for neither.</summary>
    public ImmutableArray<string> KeyNames => [.. Schema.Key?.Columns.Select(part => part.Name) ?? []];

    /// <summary>The columns that are computed from others.</summary>
    public ImmutableArray<string> GeneratedNames =>
        [.. Schema.Columns.Where(column => column.Generated is not null).Select(column => column.Name)];

    internal TableSchema Schema { get; }

    /// <summary>Reads a CREATE TABLE statement in MySQL's syntax.</summary>
    /// <exception cref="RunnerException">AO-DDL-5203, 5204 or 5205: it is unsupported or malformed.</exception>
    public static TableDefinition Parse(string createTable) => Parse(createTable, new DdlSession());

    /// <summary>Its CREATE TABLE statement.</summary>
    /// <param name="table">The table's name, without quotes.</param>
    public string ToSql(string table) => TableText.Create(Quoted.Write(table), Schema);

    /// <summary>The same as a certain server means it.</summary>
    internal static TableDefinition Parse(string createTable, DdlSession session)
    {
        try
        {
            // With a session it is a server's, of which less is let through than of a file's.
            return new WrittenDdl(createTable, "", session, Charset.Default.Word).Read() is [CreateTable one]
                ? new TableDefinition(one.Schema)
                : throw new DdlException("AO-DDL-5204", $"\"{createTable}\" is not a CREATE TABLE statement.");
        }
        catch (DdlException wrong)
        {
            throw new RunnerException(wrong.Code, wrong.Reason, cause: wrong);
        }
    }
}

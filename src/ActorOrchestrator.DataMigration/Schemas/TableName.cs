using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Schemas;

namespace ActorOrchestrator.DataMigration;

/// <summary>A table in a schema. As text <c>`db`.`t`</c>, with quotes inside of names doubled.</summary>
/// <param name="Schema">The schema, also known as the database.</param>
/// <param name="Table">The table in it.</param>
[JsonConverter(typeof(TableNameJson))]
public readonly record struct TableName(string Schema, string Table) : IComparable<TableName>
{
    /// <summary>The table that a statement names.</summary>
    public static implicit operator TableName(QualifiedName name) => new(name.Schema, name.Table);

    /// <summary>The name of a table in a statement.</summary>
    public static implicit operator QualifiedName(TableName name) => new(name.Schema, name.Table);

    /// <summary>Whether one is before another, by bytes.</summary>
    public static bool operator <(TableName left, TableName right) => left.CompareTo(right) < 0;

    /// <inheritdoc cref="op_LessThan"/>
    public static bool operator <=(TableName left, TableName right) => left.CompareTo(right) <= 0;

    /// <inheritdoc cref="op_LessThan"/>
    public static bool operator >(TableName left, TableName right) => left.CompareTo(right) > 0;

    /// <inheritdoc cref="op_LessThan"/>
    public static bool operator >=(TableName left, TableName right) => left.CompareTo(right) >= 0;

    /// <summary>Reads <c>`db`.`t`</c>, <c>db.t</c>, or a mixture of both.</summary>
    /// <exception cref="FormatException">The text is not a table name.</exception>
    public static TableName Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        int at = 0;
        string schema = Quoted.Read(text, ref at);
        if (at >= text.Length || text[at++] is not '.')
        {
            throw new FormatException($"\"{text}\" is not a table name. Use `schema`.`table`.");
        }

        string table = Quoted.Read(text, ref at);
        return at == text.Length && schema.Length > 0 && table.Length > 0
            ? new TableName(schema, table)
            : throw new FormatException($"\"{text}\" is not a table name. Use `schema`.`table`.");
    }

    /// <inheritdoc/>
    public int CompareTo(TableName other) => string.CompareOrdinal(Schema, other.Schema) is var order and not 0
        ? order
        : string.CompareOrdinal(Table, other.Table);

    /// <inheritdoc/>
    public override string ToString() => $"{Quoted.Write(Schema)}.{Quoted.Write(Table)}";
}

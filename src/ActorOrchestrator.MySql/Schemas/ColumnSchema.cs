namespace ActorOrchestrator.MySql.Schemas;

/// <summary>A column of a table.</summary>
/// <param name="Name">In lower case.</param>
/// <param name="Type">What it can hold.</param>
internal sealed record ColumnSchema(string Name, ColumnType Type)
{
    public bool IsNullable { get; init; } = true;

    /// <summary>Null for none, which for a nullable column is the same as NULL.</summary>
    public DefaultValue? Default { get; init; }

    public bool IsAutoIncrement { get; init; }

    /// <summary>Whether an update sets it to the time.</summary>
    public bool IsUpdateTime { get; init; }

    /// <summary>The expression of a generated column, which rows do not bring along; else null.</summary>
    public string? Generated { get; init; }

    /// <summary>Whether a generated column is stored.</summary>
    public bool IsStored { get; init; }

    /// <summary>Whether a row without it can be stored.</summary>
    public bool MayBeLeftOut =>
        IsNullable || Default is not null || IsAutoIncrement || Generated is not null || Type.Name is "TIMESTAMP";

    /// <summary>What rows have that know nothing of it (L1).</summary>
    public DefaultValue StandardDefault()
    {
        string fraction = Type.Decimals > 0 ? $".{new string('0', Type.Decimals)}" : "";
        return new DefaultValue(Type.Name switch
        {
            _ when Type.IsNumber => "0",
            "DATE" => "0000-00-00",
            "DATETIME" or "TIMESTAMP" => $"0000-00-00 00:00:00{fraction}",
            "TIME" => $"00:00:00{fraction}",
            "YEAR" => "0000",
            "JSON" => "null",
            "ENUM" => Type.Elements[0],
            "BINARY" => new string('\0', (int)Type.Length),
            _ => "",
        }).For(Type);
    }

    /// <summary>As in CREATE TABLE.</summary>
    /// <param name="table">The table's charset, which is not repeated.</param>
    public string ToSql(Charset table)
    {
        string charset = Type.Charset.IsNone || Type.Charset == table ? "" : $" {Type.Charset}";
        string generated = Generated is null ? "" : $" AS ({Generated}) {(IsStored ? "STORED" : "VIRTUAL")}";
        string value = Default is { } some ? $" DEFAULT {some.ToSql(Type)}" : "";
        string update = IsUpdateTime ? $" ON UPDATE {DefaultValue.Now}{Type.Fraction}" : "";
        return $"{Quoted.Write(Name)} {Type}{charset}{generated}{(IsNullable ? "" : " NOT NULL")}{value}{update}"
            + (IsAutoIncrement ? " AUTO_INCREMENT" : "");
    }
}

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>A column as the target server describes it.</summary>
/// <param name="Name">Without quotes.</param>
/// <param name="Type">As SHOW COLUMNS has it, such as <c>decimal(10,2) unsigned</c>.</param>
/// <param name="Collation">Empty for what is not text.</param>
internal sealed record TargetColumn(string Name, string Type, string Collation = "")
{
    /// <summary>Collations in which ASCII letters and digits equal only themselves and their other case.</summary>
    private static readonly ImmutableArray<string> PlainCollations =
    [
        "bin", "nopad_bin", "0900_bin", "general_ci", "general_nopad_ci", "unicode_ci", "unicode_520_ci", "swedish_ci",
        "0900_ai_ci", "0900_as_ci", "0900_as_cs", "uca1400_ai_ci", "uca1400_as_ci", "uca1400_as_cs",
    ];

    public string Sql { get; } = Quoted.Write(Name);

    public ColumnForm Form { get; } = ColumnForm.Parse(Type);

    /// <summary>Whether '' is the error value of an ENUM, which strict mode refuses to store.</summary>
    public bool HasErrorValue { get; } = Type.StartsWith("enum(", StringComparison.Ordinal)
        && !SqlText.Pieces(Type).Contains("''", StringComparer.Ordinal);

    public bool HasPlainCollation { get; } =
        PlainCollations.Contains(Collation.Split('_', 2)[^1], StringComparer.Ordinal);

    public bool IsNullable { get; init; }

    public bool IsGenerated { get; init; }

    /// <summary>Whether an INSERT has to name it.</summary>
    public bool IsRequired { get; init; }

    /// <summary>Whether its documents can hold a DECIMAL. TiDB's would round it.</summary>
    public bool KeepsDecimals { get; init; } = true;
}

using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>A column as the target server describes it.</summary>
/// <param name="Name">Without quotes.</param>
/// <param name="Type">As SHOW COLUMNS has it, such as <c>decimal(10,2) unsigned</c>.</param>
/// <param name="Collation">Empty for what is not text.</param>
internal sealed record TargetColumn(string Name, string Type, string Collation = "")
{
    public string Sql { get; } = Quoted.Write(Name);

    public ColumnForm Form { get; } = ColumnForm.Parse(Type);

    /// <summary>Null for what is not text.</summary>
    public CharacterSet? Set { get; } = CharacterSet.FromName(Collation);

    public bool IsUnsigned { get; } =
        Type.Contains(" unsigned", StringComparison.Ordinal) || Type.StartsWith("bit", StringComparison.Ordinal);

    /// <summary>Whether '' is the error value of an ENUM, which strict mode refuses to store.</summary>
    public bool HasErrorValue { get; } = Type.StartsWith("enum(", StringComparison.Ordinal)
        && !SqlText.Pieces(Type).Contains("''", StringComparer.Ordinal);

    public bool HasPlainCollation { get; } = Charset.IsPlain(Collation);

    public bool IsNullable { get; init; }

    public bool IsGenerated { get; init; }

    /// <summary>Whether it has ON UPDATE.</summary>
    public bool IsUpdateTime { get; init; }

    /// <summary>Whether an INSERT has to name it.</summary>
    public bool IsRequired { get; init; }

    /// <summary>Whether leaving it out of an INSERT can neither fail nor have a side effect.</summary>
    public bool CanBeOmitted { get; init; }

    /// <inheritdoc cref="ServerTraits.StoresLatin1AsUtf8"/>
    public bool TakesLatin1AsUtf8 { get; init; }

    /// <summary>Whether its documents can hold a DECIMAL. TiDB's would round it.</summary>
    public bool KeepsDecimals { get; init; } = true;
}

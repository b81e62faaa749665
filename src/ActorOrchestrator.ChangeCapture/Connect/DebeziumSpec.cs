using System.Text.RegularExpressions;

namespace ActorOrchestrator.ChangeCapture.Connect;

/// <summary>What the settings of a connector say.</summary>
internal sealed class DebeziumSpec
{
    public required string Prefix { get; init; }

    public required string Delimiter { get; init; }

    /// <summary><c>mysql</c> or <c>mariadb</c>; null for the kind of the server.</summary>
    public required string? Connector { get; init; }

    /// <summary>Its lists of databases and tables, as rules of a filter.</summary>
    public required ImmutableArray<string> Tables { get; init; }

    public required bool ListsTables { get; init; }

    public required bool HasSnapshot { get; init; }

    public required ColumnSettings Columns { get; init; }

    /// <summary>Each matches <c>schema.table.column</c>.</summary>
    public required ImmutableArray<Regex> KeyColumns { get; init; }

    public required ImmutableArray<ChangeKind> Skipped { get; init; }

    public required bool HasTombstones { get; init; }

    public required bool SendsSchemaChanges { get; init; }

    public required bool HasContextHeaders { get; init; }

    /// <summary>Null if transactions are not marked.</summary>
    public required string? TransactionTopic { get; init; }

    /// <summary>Null for none.</summary>
    public required TimeSpan? Heartbeat { get; init; }

    public required string HeartbeatTopic { get; init; }

    public required NameAdjustment SchemaNames { get; init; }

    public required ConverterSpec Key { get; init; }

    public required ConverterSpec Value { get; init; }

    /// <summary>Null for the plain text that Kafka Connect writes by default.</summary>
    public required ConverterSpec? Header { get; init; }

    public required ImmutableArray<TransformSpec> Transforms { get; init; }

    /// <summary>The settings that decide the topic and the key of a row, for comparing.</summary>
    public required string Routing { get; init; }

    public bool SendsTruncates => !Skipped.Contains(ChangeKind.Truncate);

    /// <summary>As a rule has them.</summary>
    public ImmutableArray<ChangeKind> Operations => Skipped.All(kind => kind is ChangeKind.Truncate)
        ? []
        : [.. ((ChangeKind[])[ChangeKind.Snapshot, ChangeKind.Insert, ChangeKind.Update, ChangeKind.Delete])
            .Except(Skipped)];

    /// <summary>Those that are not of a table.</summary>
    public IEnumerable<string> OwnTopics =>
        new[] { SendsSchemaChanges ? Prefix : null, TransactionTopic, Heartbeat is null ? null : HeartbeatTopic }
            .OfType<string>();

    /// <summary>Only the MariaDB connector puts the comments of columns into schemas by default.</summary>
    public static bool SendsComments(string connector) => connector is "mariadb";

    /// <returns>None if the primary key counts.</returns>
    public ImmutableArray<string> KeyOf(ChangeTable table) =>
    [
        .. KeyColumns.SelectMany(pattern => table.Columns.Where(column => pattern.IsMatch($"{table}.{column.Name}")))
            .Select(column => column.Name).Distinct(StringComparer.Ordinal),
    ];
}

/// <summary>Which columns are sent, and in which form. Each pattern matches <c>schema.table.column</c>.</summary>
internal sealed record ColumnSettings
{
    /// <summary>Empty for all.</summary>
    public ImmutableArray<Regex> Included { get; init; } = [];

    public ImmutableArray<Regex> Excluded { get; init; } = [];

    /// <summary>Texts that become so many asterisks.</summary>
    public ImmutableArray<(Regex Pattern, int Length)> Masked { get; init; } = [];

    /// <summary>Texts and bytes that are cut.</summary>
    public ImmutableArray<(Regex Pattern, int Length)> Truncated { get; init; } = [];

    public ImmutableArray<DeclaredType> Declared { get; init; } = [];

    public DecimalMode Decimals { get; init; }

    public TimeMode Times { get; init; }

    public BinaryMode Binaries { get; init; }

    /// <summary>Whether BIGINT UNSIGNED is a decimal.</summary>
    public bool HasPreciseUnsigned { get; init; }

    public NameAdjustment Names { get; init; }

    /// <summary>The patterns that name what must not be sent as it is.</summary>
    public IEnumerable<Regex> Concealing => Excluded.Concat(Masked.Concat(Truncated).Select(one => one.Pattern));

    public bool ConcealsAny => !Included.IsEmpty || Concealing.Any();

    /// <summary>Whether the column is left out, masked or cut.</summary>
    public bool Conceals(string column) => !Sends(column) || Concealing.Any(pattern => pattern.IsMatch(column));

    public bool Sends(string column) => (Included.IsEmpty || Included.Any(one => one.IsMatch(column)))
        && !Excluded.Any(one => one.IsMatch(column));
}

internal enum DecimalMode
{
    Precise,
    Double,
    String,
}

internal enum TimeMode
{
    AdaptiveTimeMicroseconds,
    Connect,
    IsoString,
}

internal enum BinaryMode
{
    Bytes,
    Base64,
    Base64UrlSafe,
    Hex,
}

internal enum NameAdjustment
{
    None,
    Avro,
    AvroUnicode,
}

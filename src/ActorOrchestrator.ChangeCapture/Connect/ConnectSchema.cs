using System.Runtime.CompilerServices;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Connect;

/// <summary>A schema of Kafka Connect. Equal only to itself, so that what is made of one is found at once.</summary>
/// <remarks>Its values are cells: a boolean is an integer, and a struct or an array a list. A map is always null.
/// </remarks>
internal sealed record ConnectSchema(ConnectType Type)
{
    public const string DecimalName = "org.apache.kafka.connect.data.Decimal";

    public static ConnectSchema String { get; } = new(ConnectType.String);

    public static ConnectSchema Int32 { get; } = new(ConnectType.Int32);

    public static ConnectSchema Int64 { get; } = new(ConnectType.Int64);

    public bool IsOptional { get; init; }

    /// <summary>Whether it describes a single message, so that caching its writer would only hold memory.</summary>
    public bool IsTransient { get; init; }

    public string? Name { get; init; }

    public int? Version { get; init; }

    public string? Doc { get; init; }

    public ImmutableArray<(string Name, string Value)> Parameters { get; init; } = [];

    public Cell Default { get; init; }

    public ImmutableArray<ConnectField> Fields { get; init; } = [];

    /// <summary>Of an array, or the values of a map, whose keys are strings.</summary>
    public ConnectSchema? Items { get; init; }

    public ConnectSchema Optional => this with { IsOptional = true };

    public static ConnectSchema Struct(string name, int? version, params IEnumerable<ConnectField> fields) =>
        new(ConnectType.Struct) { Name = name, Version = version, Fields = [.. fields] };

    public static ConnectSchema Named(ConnectType type, string name) => new(type) { Name = name, Version = 1 };

    public static ConnectSchema ArrayOf(ConnectSchema items) => new(ConnectType.Array) { Items = items };

    /// <returns>-1 if it has no such field.</returns>
    public int IndexOf(string field)
    {
        for (int at = 0; at < Fields.Length; at++)
        {
            if (Fields[at].Name.Equals(field, StringComparison.Ordinal))
            {
                return at;
            }
        }

        return -1;
    }

    /// <returns>Null if it has no such parameter.</returns>
    public string? Parameter(string name) =>
        Parameters.FirstOrDefault(one => one.Name.Equals(name, StringComparison.Ordinal)).Value;

    public bool Equals(ConnectSchema? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => RuntimeHelpers.GetHashCode(this);

    public override string ToString() => Name ?? $"{Type}";
}

internal sealed class ConnectField(string name, ConnectSchema schema)
{
    public string Name => name;

    public ConnectSchema Schema => schema;

    /// <summary>Whether consecutive messages usually have the same value, which is short and immutable.</summary>
    public bool Repeats { get; init; }

    /// <summary>In quotes, with a colon.</summary>
    public byte[] JsonName => field ??= ValueJson.PropertyName(name);
}

/// <summary>In lower case, each is its name in JSON.</summary>
internal enum ConnectType
{
    Int8,
    Int16,
    Int32,
    Int64,
    Float,
    Double,
    Boolean,
    String,
    Bytes,
    Array,
    Map,
    Struct,
}

/// <summary>A key, a value or a header. Without a schema, there is none.</summary>
internal readonly record struct Datum(ConnectSchema? Schema, Cell Value)
{
    /// <summary>A field of a struct; null in one that is null.</summary>
    public Datum this[int field] => new(Schema!.Fields[field].Schema, Value.IsNull ? default : Value.Items[field]);
}

/// <summary>A message before its converters.</summary>
internal readonly record struct ConnectRecord(
    string Topic, Datum Key, Datum Value, ImmutableArray<(string Name, Datum Value)> Headers)
{
    /// <summary>Whether its value is that of <see cref="Envelopes.Of"/>.</summary>
    public bool IsEnvelope { get; init; }

    public int? Partition { get; init; }

    public DateTimeOffset? Time { get; init; }
}

using System.Text.Json.Serialization;

namespace ActorOrchestrator.ChangeCapture.Mapping;

/// <summary>How the application stores values where the column type does not say it. The members are the options of
/// the same names in MySqlConnector.</summary>
internal readonly record struct ValueConventions(
    GuidFormat GuidFormat, DateTimeKind DateTimeKind, bool ConvertZeroDateTime)
{
    /// <summary>Whether BINARY(16) has another byte order than MariaDB's UUID. The binlog has one type for both, so
    /// only the table's definition tells them apart.</summary>
    [JsonIgnore]
    public bool ReordersGuids => GuidFormat is GuidFormat.TimeSwapBinary16 or GuidFormat.LittleEndianBinary16;
}

/// <summary>Only the last three state a byte order.</summary>
internal enum GuidFormat
{
    Default,
    None,
    Char36,
    Char32,
    Binary16,
    TimeSwapBinary16,
    LittleEndianBinary16,
}

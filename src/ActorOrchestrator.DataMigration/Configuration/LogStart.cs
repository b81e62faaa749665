using System.Globalization;
using System.Text.Json;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Reads <c>meta</c> of an instance: where a task begins in the log of a source that has no dump.</summary>
internal static class LogStart
{
    /// <summary>The name of the field.</summary>
    public const string Field = "meta";

    /// <returns>Such as <c>000001.jsonl:120</c>; empty if it names no file.</returns>
    /// <exception cref="FormatException">An event log has no such place.</exception>
    public static string Of(TaskInstance instance)
    {
        string file = Text(instance, "binlog-name");
        string offset = Text(instance, "binlog-pos") is { Length: > 0 } text ? text : "0";
        return file is "" ? ""
            : file.EndsWith(".jsonl", StringComparison.Ordinal)
                && long.TryParse(offset, NumberStyles.None, CultureInfo.InvariantCulture, out _)
                ? $"{file}:{offset}"
                : throw new FormatException($"names {file} at {offset}, which is not a position in an event log.");
    }

    /// <summary>One of its fields as text.</summary>
    public static string Text(TaskInstance instance, string name) =>
        instance.Unknown?.TryGetValue(Field, out JsonElement meta) is true && meta.ValueKind is JsonValueKind.Object
            && meta.TryGetProperty(name, out JsonElement value) && value.ValueKind is not JsonValueKind.Null
            ? value.ToString()
            : "";
}

using System.Globalization;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>A place in the files of a folder, which follow each other by name. As text <c>000001.jsonl:120</c>.
/// </summary>
/// <param name="File">Its name; empty for before all files.</param>
/// <param name="Offset">Bytes of the file that are before the place.</param>
internal readonly record struct LogPosition(string File, long Offset) : IComparable<LogPosition>
{
    /// <summary>Before all files.</summary>
    public static LogPosition Start { get; } = new("", 0);

    public static bool operator <(LogPosition left, LogPosition right) => left.CompareTo(right) < 0;

    public static bool operator <=(LogPosition left, LogPosition right) => left.CompareTo(right) <= 0;

    public static bool operator >(LogPosition left, LogPosition right) => left.CompareTo(right) > 0;

    public static bool operator >=(LogPosition left, LogPosition right) => left.CompareTo(right) >= 0;

    /// <exception cref="FormatException">It is no such text.</exception>
    public static LogPosition Parse(string text)
    {
        int colon = text.LastIndexOf(':');
        return text is "" ? Start
            : colon > 0 && long.TryParse(
                text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out long offset)
                ? new LogPosition(text[..colon], offset)
                : throw new FormatException($"\"{text}\" is not a position. Type one such as 000001.jsonl:120.");
    }

    public int CompareTo(LogPosition other) => string.CompareOrdinal(File, other.File) is var order and not 0
        ? order
        : Offset.CompareTo(other.Offset);

    public override string ToString() =>
        File is null or "" ? "" : string.Create(CultureInfo.InvariantCulture, $"{File}:{Offset}");
}

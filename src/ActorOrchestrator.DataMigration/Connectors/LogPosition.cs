using System.Globalization;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>A position in a source's log, or in a full copy.</summary>
/// <remarks>
/// <para>A plain position, <c>000001.jsonl:120</c>, orders by the file's name, then by the offset.</para>
/// <para>A counted position, <c>binlog.000007:4711#12.3@0-1-58</c>, has a <see cref="Transaction"/>. That and
/// <see cref="Step"/> alone decide order and equality, so files can be renumbered and servers replaced. Its other
/// parts say where to resume. All plain positions come before all counted ones.</para>
/// </remarks>
/// <param name="File">The file's name; empty if it is unknown, or before all files.</param>
/// <param name="Offset">Bytes of the file before the place; in a counted position, before its transaction.</param>
public readonly partial record struct LogPosition(string File, long Offset) : IComparable<LogPosition>
{
    /// <summary>Before all other positions. Its text is empty.</summary>
    public static LogPosition Start { get; } = new("", 0);

    /// <summary>The file's name; empty if it is unknown, or before all files.</summary>
    public string File { get => field ?? ""; init; } = File;

    /// <summary>The number of the transaction since the task began, from 1; 0 in a plain position.</summary>
    public long Transaction { get; init; }

    /// <summary>Events of that transaction before the place, skipped ones included; from 0.</summary>
    public long Step { get; init; }

    /// <summary>In a counted position, the GTID set before the transaction; empty for none.</summary>
    public string Gtid { get => field ?? ""; init; }

    /// <summary>In a counted position, anything else that the source needs to resume, such as a server's id. Keep it
    /// short: operators see it.</summary>
    public string Note { get => field ?? ""; init; }

    [GeneratedRegex(
        @"\A(?<file>.*?):(?<offset>[0-9]{1,18})#(?<txn>[0-9]{1,18})\.(?<step>[0-9]{1,18})"
        + @"(~(?<note>[^@]*))?(@(?<gtid>.*))?\z",
        RegexOptions.ExplicitCapture | RegexOptions.Singleline,
        10_000)]
    private static partial Regex Counted { get; }

    /// <summary>Whether the left one comes first.</summary>
    public static bool operator <(LogPosition left, LogPosition right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left one does not come later.</summary>
    public static bool operator <=(LogPosition left, LogPosition right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left one comes later.</summary>
    public static bool operator >(LogPosition left, LogPosition right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left one does not come first.</summary>
    public static bool operator >=(LogPosition left, LogPosition right) => left.CompareTo(right) >= 0;

    /// <summary>Reads what <see cref="ToString"/> writes.</summary>
    /// <exception cref="FormatException">The text is not a position.</exception>
    public static LogPosition Parse(string text) => TryParse(text, out LogPosition position)
        ? position
        : throw new FormatException($"\"{text}\" is not a position. For example: 000001.jsonl:120.");

    /// <summary>Reads what <see cref="ToString"/> writes.</summary>
    /// <returns>Whether the text is a position.</returns>
    public static bool TryParse(string text, out LogPosition position)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.Contains('#', StringComparison.Ordinal) && Counted.Match(text) is { Success: true } match)
        {
            long Number(string name) => long.Parse(match.Groups[name].ValueSpan, CultureInfo.InvariantCulture);
            position = new LogPosition(match.Groups["file"].Value, Number("offset"))
            {
                Transaction = Number("txn"),
                Step = Number("step"),
                Note = Uri.UnescapeDataString(match.Groups["note"].Value),
                Gtid = match.Groups["gtid"].Value,
            };
            return true;
        }

        int colon = text.LastIndexOf(':');
        bool isPlain = long.TryParse(
            text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out long offset) && colon > 0;
        position = isPlain ? new LogPosition(text[..colon], offset) : Start;
        return isPlain || text is "";
    }

    /// <inheritdoc/>
    public int CompareTo(LogPosition other) =>
        Transaction != other.Transaction ? Transaction.CompareTo(other.Transaction)
        : Transaction > 0 ? Step.CompareTo(other.Step)
        : string.CompareOrdinal(File, other.File) is var order and not 0 ? order
        : Offset.CompareTo(other.Offset);

    /// <summary>Whether neither comes before the other.</summary>
    public bool Equals(LogPosition other) => CompareTo(other) is 0;

    /// <inheritdoc/>
    public override int GetHashCode() =>
        Transaction > 0 ? HashCode.Combine(Transaction, Step) : HashCode.Combine(File, Offset);

    /// <summary>The text form that checkpoints, locks and operators use.</summary>
    public override string ToString()
    {
        if (Transaction is 0)
        {
            return File is "" ? "" : string.Create(CultureInfo.InvariantCulture, $"{File}:{Offset}");
        }

        string rest = (Note is "" ? "" : $"~{Uri.EscapeDataString(Note)}") + (Gtid is "" ? "" : $"@{Gtid}");
        return string.Create(CultureInfo.InvariantCulture, $"{File}:{Offset}#{Transaction}.{Step}{rest}");
    }
}

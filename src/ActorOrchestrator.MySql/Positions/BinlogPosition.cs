using System.Globalization;

namespace ActorOrchestrator.MySql.Positions;

/// <summary>A position in the log of one server. Files order by number: 1000000 comes after 999999.</summary>
/// <param name="File">The file's name, such as <c>binlog.000001</c>.</param>
/// <param name="Offset">Bytes from the start of the file; the first event is at 4.</param>
public readonly record struct BinlogPosition(string File, long Offset) : IComparable<BinlogPosition>
{
    internal long FileNumber => NumberOf(File);

    /// <summary>Whether the left position is earlier.</summary>
    public static bool operator <(BinlogPosition left, BinlogPosition right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left position is later.</summary>
    public static bool operator >(BinlogPosition left, BinlogPosition right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left position is earlier or the same.</summary>
    public static bool operator <=(BinlogPosition left, BinlogPosition right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left position is later or the same.</summary>
    public static bool operator >=(BinlogPosition left, BinlogPosition right) => left.CompareTo(right) >= 0;

    /// <summary>Reads <c>file:offset</c>.</summary>
    /// <exception cref="FormatException">The text has another form.</exception>
    public static BinlogPosition Parse(string text) => TryParse(text, out BinlogPosition position)
        ? position
        : throw new FormatException($"'{text}' is not a binlog position. Example: binlog.000001:4");

    /// <summary>Reads <c>file:offset</c>; false if the text has another form.</summary>
    public static bool TryParse(string? text, out BinlogPosition position)
    {
        position = default;
        if (text?.LastIndexOf(':') is not (> 0 and int colon)
            || !long.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out long offset))
        {
            return false;
        }

        position = new(text[..colon], offset);
        return true;
    }

    /// <inheritdoc/>
    public int CompareTo(BinlogPosition other) => string.CompareOrdinal(File, other.File) is not 0 and int byName
        ? (NumberOf(File), byName).CompareTo((NumberOf(other.File), 0))
        : Offset.CompareTo(other.Offset);

    /// <summary>Returns <c>file:offset</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{File}:{Offset}");

    private static long NumberOf(ReadOnlySpan<char> file) =>
        long.TryParse(file[(file.LastIndexOf('.') + 1)..], CultureInfo.InvariantCulture, out long number) ? number : 0;
}

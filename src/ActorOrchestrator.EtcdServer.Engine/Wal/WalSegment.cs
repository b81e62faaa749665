using System.Globalization;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>One file of the log.</summary>
/// <param name="Sequence">Its number; each file has that of the one before and 1.</param>
/// <param name="FirstIndex">The index that came next when it was begun: what is older is in the files before.</param>
internal readonly record struct WalSegment(ulong Sequence, long FirstIndex)
{
    private const string Extension = ".wal";
    private const int Digits = 16;

    /// <summary>The name of the file.</summary>
    public string Name => string.Create(CultureInfo.InvariantCulture, $"{Sequence:x16}-{FirstIndex:x16}{Extension}");

    /// <summary>The files of the log among others, oldest first.</summary>
    /// <remarks><para>Only those without a gap before them: files are deleted from the oldest on, and a power cut may
    /// bring one of them back.</para></remarks>
    public static ImmutableArray<WalSegment> Of(IEnumerable<string> names)
    {
        ImmutableArray<WalSegment> all =
            [.. names.Select(Parse).OfType<WalSegment>().OrderBy(segment => segment.Sequence)];
        int first = all.Length - 1;
        while (first > 0 && all[first - 1].Sequence + 1 == all[first].Sequence)
        {
            first--;
        }

        return first > 0 ? all[first..] : all;
    }

    private static WalSegment? Parse(string name) =>
        name.Length == 2 * Digits + 1 + Extension.Length && name[Digits] == '-'
        && name.EndsWith(Extension, StringComparison.Ordinal)
        && ulong.TryParse(name.AsSpan(0, Digits), NumberStyles.HexNumber, null, out ulong sequence)
        && long.TryParse(name.AsSpan(Digits + 1, Digits), NumberStyles.HexNumber, null, out long firstIndex)
            ? new WalSegment(sequence, firstIndex)
            : null;
}

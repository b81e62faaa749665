using System.Globalization;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>Which entry a snapshot ends with.</summary>
/// <param name="Term">Its term.</param>
/// <param name="Index">Its index.</param>
internal sealed record SnapshotId(long Term, long Index)
{
    /// <summary>What names of snapshots end in.</summary>
    public const string Extension = ".snap";

    private const int Digits = 16;

    /// <summary>The name of the file.</summary>
    public string FileName => string.Create(CultureInfo.InvariantCulture, $"{Term:x16}-{Index:x16}{Extension}");

    /// <summary>Reads the name of a file.</summary>
    /// <returns>Null if it is not that of a snapshot.</returns>
    public static SnapshotId? Parse(string name) =>
        name.Length == 2 * Digits + 1 + Extension.Length && name[Digits] == '-'
        && name.EndsWith(Extension, StringComparison.Ordinal)
        && long.TryParse(name.AsSpan(0, Digits), NumberStyles.HexNumber, null, out long term)
        && long.TryParse(name.AsSpan(Digits + 1, Digits), NumberStyles.HexNumber, null, out long index)
            ? new SnapshotId(term, index)
            : null;
}

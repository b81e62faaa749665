using System.Globalization;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Wal;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Looks into a data folder without changing anything in it.</summary>
/// <remarks><para>The end of the log is certain only if no member runs on the folder.</para></remarks>
internal static class DataFolderCheck
{
    /// <summary>The fate of every record and snapshot, should a member start now.</summary>
    /// <returns>A line each. A code other than AO-RFT-6003 means that none would start.</returns>
    public static IEnumerable<(string? Code, string Line)> Fates(IDisk disk, string folder)
    {
        var paths = new DataFolder(folder);
        (ImmutableArray<string> wal, ImmutableArray<string> snap) = paths.List(disk);
        var replay = new WalReplay(snap);
        var scan = new WalScan(disk, paths.Wal, WalSegment.Of(wal), replay);
        using IEnumerator<(string Path, long Offset, WalRecordType Type)> records = scan.Records().GetEnumerator();
        while (Try(() => records.MoveNext() ? Line(records.Current, replay) : null) is { } fate)
        {
            yield return fate;
            if (fate.Code is not null)
            {
                yield break;
            }
        }

        if (scan.Tail == WalTail.Torn)
        {
            yield return (StorageErrors.TornTail, Text($"{scan.End,12} torn: the rest was never acknowledged"));
        }

        if (replay.FindGap() is { } gap)
        {
            yield return ("AO-RFT-6002", gap);
        }

        foreach (Entry entry in replay.Entries)
        {
            if (Try(() => Unreadable(entry)) is { } fate)
            {
                yield return fate;
            }
        }

        foreach (string path in snap.Where(name => SnapshotId.Parse(name) is not null)
            .Select(name => Path.Combine(paths.Snap, name)))
        {
            if (Try(() => disk.Open(path, FileAccess.Read) is { } file
                ? Text($"{path} ends with entry {SnapshotReader.Verify(file, path).Index}")
                : null) is { } fate)
            {
                yield return fate;
            }
        }
    }

    /// <summary>Every entry of the log.</summary>
    /// <exception cref="ServerException">The log is damaged.</exception>
    public static IReadOnlyList<Entry> Entries(IDisk disk, string folder)
    {
        var paths = new DataFolder(folder);

        // Without snapshots none of the entries is superfluous.
        var replay = new WalReplay([]);
        new WalScan(disk, paths.Wal, WalSegment.Of(paths.List(disk).Wal), replay).ReadAll();
        return replay.Entries;
    }

    private static string Line((string Path, long Offset, WalRecordType Type) record, WalReplay replay) => Text(
        $"{record.Path} {record.Offset,12} {record.Type}: up to entry {replay.NextIndex - 1}, {replay.State}");

    /// <returns>Null: an entry that can be read has its line by its record.</returns>
    private static string? Unreadable(in Entry entry)
    {
        EntryData.Check(entry);
        return null;
    }

    private static (string? Code, string Line)? Try(Func<string?> look)
    {
        try
        {
            return look() is { } line ? (null, line) : null;
        }
        catch (ServerException wrong)
        {
            return (wrong.Code, wrong.Message);
        }
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

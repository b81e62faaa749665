using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Wal;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>Makes a backup the data folder of a new member.</summary>
internal static class SnapshotImport
{
    /// <summary>The code of the refusal of a folder that has something in it.</summary>
    public const string NotEmpty = "AO-RFT-6010";

    /// <summary>Makes the folder. Each member of the new cluster does so from the same file.</summary>
    /// <param name="disk">Where both are.</param>
    /// <param name="file">What <see cref="SnapshotImage"/> has given out.</param>
    /// <param name="folder">The data folder; absent or empty.</param>
    /// <param name="identity">Of the new member.</param>
    /// <param name="conf">The new cluster, in place of that of the backup.</param>
    /// <param name="replaced">Sections that get other items, such as the members.</param>
    /// <returns>What the new snapshot stands for.</returns>
    /// <exception cref="ServerException">The backup is damaged, or the folder is not empty.</exception>
    public static SnapshotMeta Restore(
        IDisk disk, string file, string folder, MemberIdentity identity, ConfState conf,
        IReadOnlyDictionary<SnapshotSection, ImmutableArray<ReadOnlyMemory<byte>>> replaced) => Into(disk, folder, () =>
    {
        // The whole file first: a folder that was begun would have to be deleted by hand.
        SnapshotMeta meta = SnapshotReader.Verify(Open(disk, file), file) with { Conf = conf };
        using var source = new SnapshotReader(Open(disk, file), file);
        return Begin(disk, folder, identity, meta, copy => Copy(source, copy, replaced));
    });

    /// <summary>Makes the folder from content in another format, which was checked before.</summary>
    /// <param name="disk">Where it will be.</param>
    /// <param name="folder">The data folder; absent or empty.</param>
    /// <param name="identity">Of the new member.</param>
    /// <param name="meta">What its snapshot stands for; the same on all members.</param>
    /// <param name="write">Adds all items.</param>
    /// <exception cref="ServerException">The folder is not empty, or cannot be written.</exception>
    public static void Create(
        IDisk disk, string folder, MemberIdentity identity, SnapshotMeta meta, Action<SnapshotWriter> write) =>
        Into(disk, folder, () => Begin(disk, folder, identity, meta, write));

    /// <summary>Refuses a folder that has anything in it.</summary>
    /// <exception cref="ServerException">It is not empty.</exception>
    public static void EnsureEmpty(IDisk disk, string folder)
    {
        if (!disk.List(folder).IsEmpty)
        {
            throw new ServerException(NotEmpty, $"{folder} is not empty.");
        }
    }

    private static SnapshotMeta Into(IDisk disk, string folder, Func<SnapshotMeta> restore)
    {
        try
        {
            EnsureEmpty(disk, folder);
            return restore();
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.Of(failed);
        }
    }

    private static SnapshotMeta Begin(
        IDisk disk, string folder, MemberIdentity identity, SnapshotMeta meta, Action<SnapshotWriter> write)
    {
        var paths = new DataFolder(folder);
        disk.CreateFolder(paths.Snap);
        using (var copy = new SnapshotWriter(new SnapshotReceiver(disk, paths.Snap, "1"), meta))
        {
            write(copy);
            copy.Complete();
        }

        var snapshot = new SnapshotId(meta.Term, meta.Index);
        var state = new HardState(meta.Term, 0, meta.Index);
        var start = new WalStart(identity, meta.Index + 1, 0, state, [snapshot]);
        MemberRecovery.Begin(disk, paths, start, new MemberDiskOptions());
        return meta;
    }

    private static void Copy(
        SnapshotReader source, SnapshotWriter copy,
        IReadOnlyDictionary<SnapshotSection, ImmutableArray<ReadOnlyMemory<byte>>> replaced)
    {
        var waiting = new Queue<SnapshotSection>(replaced.Keys.Order());
        while (source.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            AddUpTo(section);
            if (!replaced.ContainsKey(section))
            {
                copy.Add(section, item);
            }
        }

        AddUpTo((SnapshotSection)byte.MaxValue);

        void AddUpTo(SnapshotSection section)
        {
            while (waiting.TryPeek(out SnapshotSection next) && next <= section)
            {
                foreach (ReadOnlyMemory<byte> item in replaced[waiting.Dequeue()])
                {
                    copy.Add(next, item.Span);
                }
            }
        }
    }

    private static IDiskFile Open(IDisk disk, string file) =>
        disk.Open(file, FileAccess.Read) ?? throw StorageErrors.Damaged(file, 0, "there is no such file.");
}

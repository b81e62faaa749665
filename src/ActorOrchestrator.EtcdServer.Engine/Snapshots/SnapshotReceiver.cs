using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>Takes the bytes of a snapshot and makes them a file of the folder. One thread at a time.</summary>
internal sealed class SnapshotReceiver : ISnapshotOutput
{
    // The flushes of the log wait behind what the disk is writing: a whole snapshot would stop them for seconds.
    private const int FlushedAtOnce = 4 << 20;

    private readonly IDisk _disk;
    private readonly string _folder;
    private readonly string _unfinished;
    private readonly IDiskFile _file;
    private long _length;
    private long _flushed;
    private bool _isComplete;

    /// <summary>Begins a file.</summary>
    /// <param name="disk">Where it will be.</param>
    /// <param name="folder">The folder of snapshots.</param>
    /// <param name="name">Its name until it is complete.</param>
    public SnapshotReceiver(IDisk disk, string folder, string name)
    {
        _disk = disk;
        _folder = folder;
        _unfinished = Path.Combine(folder, name + DataFolder.Unfinished);
        _file = Guard(() => disk.Create(_unfinished));
    }

    /// <inheritdoc/>
    public void Write(ReadOnlySpan<byte> bytes)
    {
        try
        {
            _file.Write(bytes, _length);
            _length += bytes.Length;
            if (_length - _flushed >= FlushedAtOnce)
            {
                _file.Flush();
                _flushed = _length;
            }
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.OfSnapshot(failed);
        }
    }

    /// <summary>Ends a file that this member has written: it is on the disk, and each block was read again. It counts
    /// once it is marked.</summary>
    /// <exception cref="ServerException">It is damaged, or cannot be written; the member can go on.</exception>
    public void Complete() => Complete(checksDigest: false, static reader => reader.ReadToEnd());

    /// <summary>Ends a file that another member has sent, and loads it in the pass that checks every byte. It counts
    /// once it is marked.</summary>
    /// <param name="load">Reads it to its end.</param>
    /// <returns>What it stands for.</returns>
    /// <exception cref="ServerException">It is damaged, or cannot be written; the member can go on.</exception>
    public SnapshotMeta Complete(Action<SnapshotReader> load) => Complete(checksDigest: true, load);

    /// <summary>Deletes what was written, unless it is complete.</summary>
    public void Dispose()
    {
        _file.Dispose();
        if (_isComplete)
        {
            return;
        }

        _isComplete = true;
        try
        {
            _disk.Delete(_unfinished);
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            // Whoever wrote has been told of the disk already; the next start deletes the file.
        }
    }

    private SnapshotMeta Complete(bool checksDigest, Action<SnapshotReader> read) => Guard(() =>
    {
        _file.Flush();
        SnapshotMeta meta;
        using (var reader = new SnapshotReader(_file, _unfinished, checksDigest))
        {
            read(reader);
            meta = reader.Meta;
        }

        _disk.Rename(_unfinished, Path.Combine(_folder, new SnapshotId(meta.Term, meta.Index).FileName));
        _isComplete = true;
        _disk.FlushFolder(_folder);
        return meta;
    });

    private static T Guard<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.OfSnapshot(failed);
        }
    }
}

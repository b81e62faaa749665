namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Where things are in a data folder.</summary>
/// <param name="Path">Its own.</param>
internal sealed record DataFolder(string Path)
{
    /// <summary>What names of files end in until they are complete.</summary>
    public const string Unfinished = ".tmp";

    /// <summary>Everything that the member keeps.</summary>
    public string Member { get; } = System.IO.Path.Combine(Path, "member");

    /// <summary>The files of the log.</summary>
    public string Wal { get; } = System.IO.Path.Combine(Path, "member", "wal");

    /// <summary>The snapshots.</summary>
    public string Snap { get; } = System.IO.Path.Combine(Path, "member", "snap");

    /// <summary>Locked by the process that uses the folder.</summary>
    public string Lock { get; } = System.IO.Path.Combine(Path, "member", "LOCK");

    /// <summary>An empty file that exists if the store has never promised to keep all its history.</summary>
    public string SmallHistory { get; } = System.IO.Path.Combine(Path, "member", "SMALL_HISTORY");

    /// <summary>An empty file that exists if a host has found this store continued in another one.</summary>
    public string Moved { get; } = System.IO.Path.Combine(Path, "member", "MOVED");

    /// <exception cref="ServerException">The disk has failed.</exception>
    public void MarkSmallHistory(IDisk disk)
    {
        try
        {
            if (!disk.List(Member).Contains(System.IO.Path.GetFileName(SmallHistory), StringComparer.Ordinal))
            {
                disk.Create(SmallHistory).Dispose();
                disk.FlushFolder(Member);
            }
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.Of(failed);
        }
    }

    /// <summary>The names of the log's files, and of the snapshots.</summary>
    /// <exception cref="ServerException">The folder is etcd's.</exception>
    public (ImmutableArray<string> Wal, ImmutableArray<string> Snap) List(IDisk disk)
    {
        ImmutableArray<string> snap = disk.List(Snap);
        return snap.Contains("db", StringComparer.Ordinal)
            ? throw new ServerException("AO-RFT-6011", $"Its database is {System.IO.Path.Combine(Snap, "db")}.")
            : (disk.List(Wal), snap);
    }
}

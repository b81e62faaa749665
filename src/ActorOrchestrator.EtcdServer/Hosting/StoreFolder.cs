using ActorOrchestrator.EtcdServer.Storage;
using Google.Protobuf;
using Record = ActorOrchestrator.EtcdServer.Mvcc.Record;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Looks into the data folder of an embedded etcd, and changes nothing in it.</summary>
internal static class StoreFolder
{
    private const string InUse = "AO-RFT-6005";
    private const string OfEtcdItself = "AO-RFT-6011";
    private const string NoEntries = "AO-RFT-6030";

    /// <returns>Null if no embedded etcd has ever run on the folder.</returns>
    /// <exception cref="ServerException">It cannot be read.</exception>
    public static MemberIdentity? IdentityOf(string folder)
    {
        try
        {
            // A folder that this user may not enter seems to have no log. Listing it from the top fails instead.
            var disk = new FileDisk();
            bool isEmpty = disk.List(folder).IsEmpty || disk.List(new DataFolder(folder).Member).IsEmpty;
            return isEmpty ? null : MemberDisk.IdentityOf(disk, folder);
        }
        catch (ServerException other) when (other.Code is OfEtcdItself)
        {
            return null;
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.Of(failed);
        }
    }

    /// <param name="folder">A full path.</param>
    /// <param name="remedy">Tells how to move its data.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>Null if the folder has no store.</returns>
    /// <exception cref="ServerException">It cannot be read.</exception>
    public static FormerStore? Read(string folder, string remedy, CancellationToken stop)
    {
        if (IdentityOf(folder) is not { } identity)
        {
            return null;
        }

        try
        {
            using Backup? store = Open(folder, stop);
            return store is null
                ? null
                : new FormerStore(identity.ClusterId, store.Content.Revision, LatestOf(store.Content.Records), Refuse);
        }
        catch (ServerException locked) when (locked.Code is InUse)
        {
            // The server that has the lock may be the configured store itself. Only a client can find that out.
            return new FormerStore(identity.ClusterId, Revision: 0, Keys: null, Refuse);
        }

        Exception Refuse(string reason, Exception? cause) => StoreMove.Refusal(folder, reason, remedy, cause);
    }

    /// <returns>Null if its server has ended before it could write an entry.</returns>
    /// <exception cref="ServerException">It is in use, or cannot be read.</exception>
    public static Backup? Open(string folder, CancellationToken stop)
    {
        try
        {
            return Backup.OpenFolder(folder, stop);
        }
        catch (ServerException empty) when (empty.Code is NoEntries)
        {
            return null;
        }
    }

    private static Dictionary<ByteString, KeyValue> LatestOf(IEnumerable<Record> history)
    {
        Dictionary<ByteString, KeyValue> latest = [];
        foreach (Record record in history)
        {
            KeyValue stored = record.ToMessage();
            if (record.IsTombstone)
            {
                latest.Remove(stored.Key);
            }
            else
            {
                latest[stored.Key] = stored;
            }
        }

        return latest;
    }
}

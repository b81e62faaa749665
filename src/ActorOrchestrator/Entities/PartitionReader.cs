using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>Reads what a partition needs at its start, and then follows its commands.</summary>
internal sealed class PartitionReader(PartitionContext context, Action<StoredMessage> onCommand)
{
    // Only the partition removes its commands, so it has passed on exactly those that were created up to here.
    private long _revision;

    private IEtcdClient Etcd => context.Setting.Etcd;

    private InboxKeys Inbox => context.Keys.Inbox;

    /// <summary>Stores the layout, or checks the stored one. With another, two partitions could own one entity.
    /// </summary>
    /// <returns>The partition's keys of <see cref="InboxKeys.FullMarker"/>.</returns>
    /// <exception cref="JobException">The stored layout differs, or lacks this partition.</exception>
    public async Task<IEnumerable<string>> OpenAsync()
    {
        string key = context.Keys.Layout;
        string own = EntityKeys.LayoutOf(context.Partitions);
        var store = new EtcdCommitStore(Etcd);
        var markers = KeyRange.Between(
            Inbox.FullMarker(context.Kind, context.FirstHash), Inbox.FullMarker(context.Kind, context.EndHash));
        TxnResponse read =
            await store.TxnAsync(new() { Success = { Op.Get(key), Op.Get(markers) } }).ConfigureAwait(false);
        if (read.Responses[0].ResponseRange.Kvs is not [var layout])
        {
            var create = new TxnRequest { Compare = { Guard.IsAbsent(key) }, Success = { Op.Put(key, own) } };
            await store.TxnAsync(create).ConfigureAwait(false);
            return await OpenAsync().ConfigureAwait(false);
        }

        string stored = layout.Value.ToStringUtf8();
        bool isPartition = context.Options.Declared.ContainsKey(context.Job.Id);
        if (!isPartition || !stored.Equals(own, StringComparison.Ordinal))
        {
            throw new JobException(
                "AO-JOB-0303",
                $"The entities of {context.Kind} are stored as {stored}, but this is partition {context.Job.Id} of "
                + $"{own}. Set Partitions to the stored number, and delete the jobs from that number on.");
        }

        return read.Responses[1].ResponseRange.Kvs.Select(marker => marker.Key.ToStringUtf8());
    }

    /// <summary>Posts each command once, in the order of their commits. It can be called again after a failure.
    /// </summary>
    /// <returns>Only if the client of etcd was closed.</returns>
    public async Task<bool> FollowAsync()
    {
        KeyRange range = Inbox.Segments(context.Keys.Address, context.FirstHash, context.EndHash);
        CancellationToken lost = context.Job.Lost;
        List<KeyValue> found = [];
        long listedAt = _revision;
        await foreach (RangePage page in Etcd.Kv.RangePagesAsync(range, null, lost).ConfigureAwait(false))
        {
            found.AddRange(page.Kvs);
            listedAt = page.Revision;
        }

        // The sort is stable, so the commands of one commit stay in the order of their stamps.
        PostNew(found.OrderBy(entry => entry.CreateRevision), listedAt);
        IEtcdWatcher watcher =
            Etcd.Watch.Open(new(range) { StartRevision = listedAt + 1, NoDelete = true, ProgressNotify = true });
        await using (watcher.ConfigureAwait(false))
        {
            await foreach (WatchBatch batch in watcher.ReadAllAsync(lost).ConfigureAwait(false))
            {
                PostNew(batch.Events.Select(put => put.Kv).Where(entry => entry.Version == 1), batch.LastRevision);
            }
        }

        return true;
    }

    private void PostNew(IEnumerable<KeyValue> entries, long revision)
    {
        List<KeyValue> added = [.. entries.Where(entry => entry.CreateRevision > _revision)];
        _revision = Math.Max(_revision, revision);
        context.Post(() => added.ForEach(entry => onCommand(StoredMessage.Of(Inbox, entry))));
    }
}

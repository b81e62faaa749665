using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities;

/// <summary>Reads what a partition needs at its start, and then follows its commands.</summary>
internal sealed class PartitionReader(PartitionContext context, Action<List<StoredMessage>> onCommands)
{
    // Only the partition removes its commands, so it has passed on exactly those that were created up to here.
    private long _revision;

    private IEtcdClient Etcd => context.Setting.Etcd;

    private InboxKeys Inbox => context.Keys.Inbox;

    /// <summary>Stores the layout, or checks the stored one. With another, two partitions could own one entity.
    /// </summary>
    /// <returns>Null if they are equal.</returns>
    public static async Task<string?> FindConflictAsync(OrchestratorSetting setting, string kind, int partitions)
    {
        var keys = new JobKeys(setting.Reserved.Root);
        string key = keys.Inbox.EntityLayout(kind);
        string own = EntityKeys.LayoutOf(partitions);
        var store = new EtcdCommitStore(setting.Etcd);
        RequestOp countJobs = TxnParts.Count(KeyRange.Prefix($"{JobKeys.PrefixOf(keys.Specs)}{kind}/"));
        TxnResponse read = await store.TxnAsync(new() { Success = { Op.Get(key), countJobs } }).ConfigureAwait(false);
        if (read.Responses[0].ResponseRange.Kvs is not [var layout])
        {
            // Partitions are declared after the layout, and would replace the values of jobs with their ids.
            if (read.Responses[1].ResponseRange.Count > 0)
            {
                return $"{kind} is stored as a kind of jobs, whose checkpoints entities do not read. Give the entities "
                    + "another name, and copy the states to them with commands.";
            }

            await store.TxnAsync(new()
            {
                Compare = { Guard.IsAbsent(key) },
                Success = { Op.Put(key, own), Op.Delete(keys.Inbox.UnhostedMarker(kind)) },
            }).ConfigureAwait(false);
            return await FindConflictAsync(setting, kind, partitions).ConfigureAwait(false);
        }

        string stored = layout.Value.ToStringUtf8();
        return stored.Equals(own, StringComparison.Ordinal)
            ? null
            : $"The entities of {kind} are stored as {stored}, but this process has {own}. Set "
                + "Partitions to the stored number.";
    }

    /// <returns>What the previous owner has left for the <see cref="PartitionReporter"/>.</returns>
    /// <exception cref="JobException">The stored layout differs, or lacks this partition.</exception>
    public async Task<(IList<KeyValue> Markers, KeyValue? Report)> OpenAsync()
    {
        string? conflict = context.Options.Declared.ContainsKey(context.Job.Id)
            ? await FindConflictAsync(context.Setting, context.Kind, context.Partitions).ConfigureAwait(false)
            : $"This process has {context.Partitions} partitions of {context.Kind}, and this job is none of them.";
        if (conflict is not null)
        {
            throw new JobException("AO-JOB-0303", conflict);
        }

        var markers = KeyRange.Between(
            Inbox.FullMarker(context.Kind, context.FirstHash), Inbox.FullMarker(context.Kind, context.EndHash));
        var request = new TxnRequest { Success = { Op.Get(markers), Op.Get(context.ReportKey) } };
        TxnResponse read = await new EtcdCommitStore(Etcd).TxnAsync(request).ConfigureAwait(false);
        return (read.Responses[0].ResponseRange.Kvs, read.Responses[1].ResponseRange.Kvs.FirstOrDefault());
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
        context.Post(() => onCommands(added.ConvertAll(entry => StoredMessage.Of(Inbox, entry))));
    }
}

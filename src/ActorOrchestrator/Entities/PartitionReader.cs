using System.Globalization;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Reads what a partition needs at its start, and then follows its commands.</summary>
internal sealed class PartitionReader(PartitionContext context, IdMemory idMemory)
{
    // Of the commands that one request reads, in KiB.
    private const int MaxReadWeight = 512;

    // Only the partition removes its commands, so it has passed on exactly those that were created up to here.
    private long _revision;

    // An opening that is repeated continues with these. Only the owner adds ids, so the parts need no common revision.
    private IdLog? _ids;
    private KeyRange[]? _unreadIds;

    private IEtcdClient Etcd => context.Setting.Etcd;

    private EntityInboxKeys Inbox => context.Keys.Inbox;

    private KeyRange Commands => Inbox.Segments(context.Keys.Address, context.FirstHash, context.EndHash);

    /// <summary>Stores the layout, or checks the stored one. With another, two partitions could own one entity.
    /// </summary>
    /// <returns>Null if they are equal.</returns>
    public static async Task<string?> FindConflictAsync(OrchestratorSetting setting, string kind, int partitions)
    {
        var keys = new JobKeys(setting.Reserved.Root);
        string key = setting.Entities.Keys.EntityLayout(kind);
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
                Success = { Op.Put(key, own), Op.Delete(setting.Entities.Keys.UnhostedMarker(kind)) },
            }).ConfigureAwait(false);
            return await FindConflictAsync(setting, kind, partitions).ConfigureAwait(false);
        }

        string stored = layout.Value.ToStringUtf8();
        return stored.Equals(own, StringComparison.Ordinal)
            ? null
            : $"The entities of {kind} are stored as {stored}, but this process has {own}. Set "
                + "Partitions to the stored number.";
    }

    /// <summary>It can be called again after a failure of etcd, and keeps the ids that it has read.</summary>
    /// <exception cref="JobException">The stored layout differs or lacks this partition, or an id is
    /// damaged.</exception>
    public async Task<StoredPartition> OpenAsync()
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
        string limitKey = Inbox.InboxLimit(context.Kind);
        var request = new TxnRequest { Success = { Op.Get(markers), Op.Get(context.ReportKey), Op.Get(limitKey) } };
        _ids ??= new IdLog(new IdKeys(Inbox.Entities, context.Kind, context.Number), idMemory.CountLoaded);
        _unreadIds ??= _ids.Ranges;
        request.Success.Add(TxnParts.Count(Commands));
        request.Success.AddRange(_unreadIds.Select(TxnParts.Count));
        var store = new EtcdCommitStore(Etcd);
        TxnResponse read = await store.TxnAsync(request).ConfigureAwait(false);
        if (context.Number == 0 && EntityInboxKeys.LimitOf(read.Responses[2].ResponseRange) != context.Spec.InboxLimit)
        {
            RequestOp publish = Op.Put(limitKey, context.Spec.InboxLimit.ToString(CultureInfo.InvariantCulture));
            await store.TxnAsync(new() { Success = { publish } }).ConfigureAwait(false);
        }

        // Thousands of partitions without ids would otherwise wait for each other at the gate.
        RangeResponse[] counts = [.. read.Responses.Skip(3).Select(response => response.ResponseRange)];
        _unreadIds = [.. _unreadIds.Where((_, index) => counts[index + 1].Count > 0)];
        if (_unreadIds.Length > 0)
        {
            await ReadIdsAsync(_ids, hasCommands: counts[0].Count > 0).ConfigureAwait(false);
        }

        return new StoredPartition(
            read.Responses[0].ResponseRange.Kvs, read.Responses[1].ResponseRange.Kvs.FirstOrDefault(), _ids);
    }

    /// <summary>Posts each command once, in the order of their commits. It can be called again after a failure.
    /// </summary>
    /// <param name="onCommands">Called on the loop, with the revision up to which all commands were passed on.</param>
    /// <returns>Only if the client of etcd was closed.</returns>
    public async Task<bool> FollowAsync(Action<List<EntityCommand>, long> onCommands)
    {
        KeyRange range = Commands;
        CancellationToken lost = context.Job.Lost;
        long listedAt = await ListAsync(range, onCommands).ConfigureAwait(false);
        context.Owner.ReportOpen();
        IEtcdWatcher watcher =
            Etcd.Watch.Open(new(range) { StartRevision = listedAt + 1, NoDelete = true, ProgressNotify = true });
        await using (watcher.ConfigureAwait(false))
        {
            await foreach (WatchBatch batch in watcher.ReadAllAsync(lost).ConfigureAwait(false))
            {
                IEnumerable<KeyValue> created = batch.Events.Select(put => put.Kv)
                    .Where(entry => entry.Version == 1 && entry.CreateRevision > _revision);
                Post([.. created.Select(CommandOf)], batch.LastRevision, onCommands);
            }
        }

        return true;
    }

    // A partition whose request has failed gives up its place, so that it cannot keep the others out.
    private async Task ReadIdsAsync(IdLog ids, bool hasCommands)
    {
        CancellationToken lost = context.Job.Lost;
        OpeningGate gate = context.Setting.Entities.Openings;
        await gate.EnterAsync(isUrgent: hasCommands, lost).ConfigureAwait(false);
        try
        {
            while (_unreadIds is [var range, .. var laterRanges])
            {
                await foreach (RangePage page in Etcd.Kv.RangePagesAsync(range, null, lost).ConfigureAwait(false))
                {
                    foreach (KeyValue stored in page.Kvs)
                    {
                        ids.Load(stored);
                        _unreadIds[0] = KeyRange.Between(ByteString.CopyFrom([.. stored.Key.Span, 0]), range.End);
                    }
                }

                _unreadIds = laterRanges;
            }
        }
        finally
        {
            gate.Leave();
        }
    }

    // A backlog can be larger than the heap. The keys tell the weights, and so how many entries one request may read.
    private async Task<long> ListAsync(KeyRange range, Action<List<EntityCommand>, long> onCommands)
    {
        CancellationToken lost = context.Job.Lost;
        long room = context.Setting.Entities.Memory.BodyLimit / context.Partitions;
        long listedAt = _revision;
        List<(long Revision, EntityCommand Command)> found = [];
        await foreach (RangePage page in Etcd.Kv.RangePagesAsync(range, new() { KeysOnly = true }, lost)
            .ConfigureAwait(false))
        {
            listedAt = page.Revision;
            foreach (RangeRequest read in ReadsOf(page))
            {
                RangeResponse entries = await Etcd.Kv.RangeAsync(read, default, lost).ConfigureAwait(false);
                foreach (KeyValue entry in entries.Kvs.Where(entry => entry.CreateRevision > _revision))
                {
                    EntityCommand command = CommandOf(entry);
                    if (command.CanDropBody && (room -= command.BodyLength) < 0)
                    {
                        command.DropBody();
                    }

                    found.Add((entry.CreateRevision, command));
                }
            }
        }

        // The sort is stable, so the commands of one commit stay in the order of their stamps.
        Post([.. found.OrderBy(one => one.Revision).Select(one => one.Command)], listedAt, onCommands);
        return listedAt;
    }

    private static IEnumerable<RangeRequest> ReadsOf(RangePage keys)
    {
        int weight = 0;
        return
            from key in keys.Kvs
            group key.Key by (weight += InboxKeys.WeightOf(key.Key.ToStringUtf8())) / MaxReadWeight into some
            select new RangeRequest
            {
                Key = some.First(),
                RangeEnd = ByteString.CopyFrom([.. some.Last().Span, 0]),
                Revision = keys.Revision,
            };
    }

    private EntityCommand CommandOf(KeyValue entry) => new(StoredMessage.Of(Inbox, entry));

    private void Post(List<EntityCommand> commands, long revision, Action<List<EntityCommand>, long> onCommands)
    {
        long readUntil = _revision = Math.Max(_revision, revision);
        context.Later(() => onCommands(commands, readUntil));
    }
}

/// <summary>What the previous owner of a partition has left, besides commands.</summary>
/// <param name="Markers">Of the full inboxes.</param>
internal sealed record StoredPartition(IList<KeyValue> Markers, KeyValue? Report, IdLog Ids);

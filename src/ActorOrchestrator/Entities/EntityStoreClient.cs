using System.Globalization;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Reads the entities of one kind without knowing their types, and without activating them. Thread-safe.
/// </summary>
/// <remarks>An instance method that fails throws a <see cref="JobException"/>.</remarks>
internal sealed class EntityStoreClient(InboxClient inboxes, string kind)
{
    private const int Shown = InboxClient.EntriesShown;

    private readonly KeyPageClient _ids = new(inboxes.Etcd);
    private readonly KeyPageClient _deadLetters = new(inboxes.Etcd);

    public string Kind => kind;

    public EntityKeys Keys { get; } = new(new EntityInboxKeys(inboxes.Keys.Root), kind);

    public EntityRepairClient Repairs => field ??= new(inboxes, this);

    public FullStoreClient WhenFull => field ??= new(inboxes, this);

    public ErasureClient Erasure => field ??= new(inboxes, this);

    public StateScanClient States => field ??= new(inboxes.Etcd, Keys);

    private KeyRange Records => KeyRange.Prefix(Keys.Record(""));

    /// <returns>The kinds that were ever hosted or sent to, each with its number of partitions or 0.</returns>
    public static async Task<SortedDictionary<string, int>> ListKindsAsync(
        IEtcdClient etcd, InboxKeys keys, CancellationToken cancel)
    {
        string prefix = new EntityInboxKeys(keys.Root).EntityLayout("");
        RangeResponse[] read = await ReadAsync(etcd, [Op.Get(KeyRange.Prefix(prefix))], cancel).ConfigureAwait(false);
        SortedDictionary<string, int> kinds = new(StringComparer.Ordinal);
        foreach (KeyValue layout in read[0].Kvs)
        {
            kinds.TryAdd(
                layout.Key.ToStringUtf8()[prefix.Length..].Split('/')[0], EntityKeys.PartitionsOf(layout.Value));
        }

        return kinds;
    }

    /// <summary>Reads ranges at one revision.</summary>
    /// <exception cref="EtcdException">They could not be read.</exception>
    public static async Task<RangeResponse[]> ReadAsync(
        IEtcdClient etcd, IEnumerable<RequestOp> reads, CancellationToken cancel)
    {
        var call = new CallOptions { Repeat = RepeatRule.Idempotent };
        TxnResponse answer = await etcd.Kv.TxnAsync(new() { Success = { reads } }, call, cancel).ConfigureAwait(false);
        return [.. answer.Responses.Select(response => response.ResponseRange)];
    }

    public Task<RangeResponse[]> ReadAsync(IEnumerable<RequestOp> reads, CancellationToken cancel) =>
        JobClient.Guarded(mayWrite: false, () => ReadAsync(inboxes.Etcd, reads, cancel));

    public async Task<ImmutableArray<string>> ListPageAsync(int limit, string? after, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        ByteString? last = string.IsNullOrEmpty(after) ? null : ByteString.CopyFromUtf8(Keys.Record(after));
        List<KeyValue> page = await JobClient.Guarded(
            mayWrite: false, () => _ids.ReadAsync(Records, last, limit, keysOnly: true, cancel)).ConfigureAwait(false);
        return [.. page.Select(record => Keys.IdOf(record.Key))];
    }

    /// <summary>Counts the ids. etcd walks them all for it.</summary>
    public async Task<long> CountAsync(CancellationToken cancel) =>
        (await ReadAsync([TxnParts.Count(Records)], cancel).ConfigureAwait(false))[0].Count;

    public async Task<ImmutableArray<InboxEntry>> ListDeadLettersAsync(
        int limit, string? after, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        string prefix = Keys.Entry(InboxKeys.DeadLetters);
        ByteString? last = string.IsNullOrEmpty(after) ? null : ByteString.CopyFromUtf8(prefix + after);
        List<KeyValue> page = await JobClient.Guarded(
            mayWrite: false,
            () => _deadLetters.ReadAsync(KeyRange.Prefix(prefix), last, limit, keysOnly: false, cancel))
            .ConfigureAwait(false);
        return [.. page.Select(dead => EntryOf(dead).ToEntry(InboxEntryState.DeadLetter))];
    }

    /// <summary>Counts the commands and dead letters of the whole kind. Reminders can be too many for that.</summary>
    /// <returns>Also some of the entities that have them, the worst first.</returns>
    public async Task<(InboxStatus Total, ImmutableArray<LateEntity> Examples)> GetBacklogAsync(
        CancellationToken cancel)
    {
        RangeResponse[] read = await ReadAsync(
            [First(InboxKeys.DeadLetters), First(InboxKeys.Commands), Op.Get(KeyRange.Prefix(Keys.Reports))], cancel)
            .ConfigureAwait(false);
        IEnumerable<LateEntity> examples = read[0].Kvs.Select(EntryOf).Select(LateEntity.Of)
            .Concat(LateEntitiesOf(read[2]).OrderBy(late => late.Since).Take(Shown))
            .Concat(read[1].Kvs.Select(EntryOf).Select(LateEntity.Of));
        return (
            new InboxStatus(kind, "") { DeadLetters = read[0].Count, Commands = read[1].Count },
            [.. examples.Where(late => late.Id is not "").DistinctBy(late => late.Id, StringComparer.Ordinal)]);

        RequestOp First(string group) => InboxClient.First(Keys.Inbox.Entries(Keys.Address, group), Shown);
    }

    public async Task<EntityStatus> GetAsync(string entity, CancellationToken cancel)
    {
        (EntityRecord record, int? partition) = await ReadRecordAsync(entity, cancel).ConfigureAwait(false);
        string? job = partition?.ToString(CultureInfo.InvariantCulture);
        RequestOp[] reads =
        [
            InboxClient.First(Keys.Entries(InboxKeys.Commands, entity), Shown),
            InboxClient.First(Keys.Entries(InboxKeys.DeadLetters, entity), Shown),
            Op.Get(Keys.Reports + job), .. ReminderReads(record, partition),
        ];
        RangeResponse[] read = await ReadAsync(reads, cancel).ConfigureAwait(false);
        StoredMessage[] commands = [.. read[0].Kvs.OrderBy(entry => entry.CreateRevision).Select(EntryOf)];
        StoredMessage[] reminders =
            [.. read[3..].SelectMany(range => range.Kvs).Select(Keys.ReminderOf).OrderBy(one => one.NotBefore)];
        LateEntity[] late = [.. LateEntitiesOf(read[2])];
        var inbox = new InboxStatus(kind, entity)
        {
            Commands = read[0].Count,
            DeadLetters = read[1].Count,
            Reminders = reminders.Length,
            OldestCommandAt = commands.Min(command => (DateTimeOffset?)command.ReadyAt),
            NextReminderAt = reminders.FirstOrDefault()?.NotBefore,
            LastError =
                commands.Concat(reminders).Select(entry => entry.Header?.Error).OfType<string>().FirstOrDefault(),
            Entries =
            [
                .. commands.Select(WithStart), .. reminders.Select(entry => entry.ToEntry(InboxEntryState.Reminder)),
                .. read[1].Kvs.Select(dead => EntryOf(dead).ToEntry(InboxEntryState.DeadLetter)),
            ],
        };
        return new EntityStatus(record.State?.ToStringUtf8(), job, inbox);

        InboxEntry WithStart(StoredMessage command) => command.ToEntry(InboxEntryState.Command) with
        {
            RunningSince = Array.Find(late, one => one.Key.Equals(command.Key, StringComparison.Ordinal))?.RunningSince,
        };
    }

    public async Task<(EntityRecord Record, int? Partition)> ReadRecordAsync(string entity, CancellationToken cancel)
    {
        JobAddress.RequireName(entity, "id of an entity");
        RangeResponse[] read =
            await ReadAsync([Op.Get(Keys.Record(entity)), Op.Get(Keys.Layout)], cancel).ConfigureAwait(false);
        int partitions = EntityKeys.PartitionsOf(read[1].Kvs.FirstOrDefault()?.Value);
        int? partition = partitions == 0 ? null : EntityHash.PartitionOf(entity, partitions);
        try
        {
            return (EntityRecord.Of(read[0].Kvs.FirstOrDefault()), partition);
        }
        catch (JobException)
        {
            // An operator must see a damaged key, and its inbox, whose errors say so.
            return (EntityRecord.None with { State = read[0].Kvs[0].Value }, partition);
        }
    }

    /// <summary>These find nothing for a reminder that is in the inbox.</summary>
    public IEnumerable<RequestOp> ReminderReads(EntityRecord record, int? partition) =>
        record.Reminders.Values.Select(reminder => Op.Get(Keys.Reminder(partition ?? 0, reminder.Entry)));

    public StoredMessage EntryOf(KeyValue entry) => StoredMessage.Of(Keys.Inbox, entry);

    public static IEnumerable<LateEntity> LateEntitiesOf(RangeResponse reports) =>
        reports.Kvs.SelectMany(report => PartitionReport.Decode(report.Value)?.Entities ?? []);
}

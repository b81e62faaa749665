using ActorOrchestrator.Entities;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Reads the entries of one inbox that come after the first 50 of their state, which its status has.
/// </summary>
/// <remarks>A message can have 64 KiB, so entries are located by their keys before any value is read.</remarks>
internal sealed class InboxReader(JobClient jobs, InboxStatus inbox, EntityStoreClient? entities)
{
    public static async Task<InboxReader> OfAsync(JobClient jobs, InboxStatus inbox, CancellationToken stop) =>
        new(jobs, inbox, await jobs.FindEntitiesAsync(inbox.Kind, stop));

    public bool IsForEntities => entities is not null;

    public long CountOf(InboxEntryState state) => state switch
    {
        InboxEntryState.Command => inbox.Commands,
        InboxEntryState.Reminder => inbox.Reminders,
        _ => inbox.DeadLetters,
    };

    public async Task<ImmutableArray<InboxEntry>> PageAsync(
        InboxEntryState state, int offset, int limit, CancellationToken stop)
    {
        InboxEntry[] listed = Listed(state);
        InboxEntry[] known = [.. listed.Skip(offset).Take(limit)];
        if (known.Length == limit || listed.Length == CountOf(state))
        {
            return [.. known];
        }

        KeyRange all = RangeOf(state);
        RangeResponse names = await ReadAsync(InboxClient.First(all, offset + limit, isKeysOnly: true), stop);
        if (names.Kvs.ElementAtOrDefault(offset + known.Length) is not { } first)
        {
            return [.. known];
        }

        var rest = KeyRange.Between(first.Key, all.End);
        IEnumerable<KeyValue> later = (await ReadAsync(InboxClient.First(rest, limit - known.Length), stop)).Kvs;
        if (state is InboxEntryState.Command)
        {
            later = later.OrderBy(entry => entry.CreateRevision);
        }

        return [.. known, .. later.Select(entry => MessageOf(entry).ToEntry(state))];
    }

    /// <summary>The status with the entry of a key, so that a preview can say what that entry is.</summary>
    public async Task<InboxStatus> IncludingAsync(string? key, CancellationToken stop)
    {
        if (key is null || inbox.Entries.Any(entry => entry.Key.Equals(key, StringComparison.Ordinal)))
        {
            return inbox;
        }

        // The key of an entity's entry has the entity's hash before its stamp.
        string stamp = key[(key.LastIndexOf('/') + 1)..];
        foreach (InboxEntryState state in Enum.GetValues<InboxEntryState>())
        {
            if (Listed(state).Length == CountOf(state))
            {
                continue;
            }

            RangeResponse names = await ReadAsync(InboxClient.First(RangeOf(state), limit: 0, isKeysOnly: true), stop);
            KeyValue? named = names.Kvs.FirstOrDefault(
                name => MessageOf(name).Stamp.Equals(stamp, StringComparison.Ordinal));
            if (named is not null && (await ReadAsync(Op.Get(KeyRange.Single(named.Key)), stop)).Kvs is [var entry])
            {
                return inbox with { Entries = inbox.Entries.Add(MessageOf(entry).ToEntry(state)) };
            }
        }

        return inbox;
    }

    private InboxEntry[] Listed(InboxEntryState state) => [.. inbox.Entries.Where(entry => entry.State == state)];

    // An entity's reminders have no range of their own, but its status lists them all.
    private KeyRange RangeOf(InboxEntryState state)
    {
        string group = state switch
        {
            InboxEntryState.Command => InboxKeys.Commands,
            InboxEntryState.Reminder => InboxKeys.Reminders,
            _ => InboxKeys.DeadLetters,
        };
        return entities?.Keys.Entries(group, inbox.Id)
            ?? jobs.Inboxes.Keys.Entries(JobAddress.Of(inbox.Kind, inbox.Id), group);
    }

    private StoredMessage MessageOf(KeyValue entry) =>
        entities?.EntryOf(entry) ?? StoredMessage.Of(jobs.Inboxes.Keys, entry);

    private async Task<RangeResponse> ReadAsync(RequestOp read, CancellationToken stop) =>
        (await EntityStoreClient.ReadAsync(jobs.Inboxes.Etcd, [read], stop))[0];
}

using System.Text;
using ActorOrchestrator.Dashboard.Views;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Lists, reads and changes the keys that the dashboard may show.</summary>
internal sealed class KeyStore(Subject subject, RangeReader ranges)
{
    private const int KeysReadWhole = 20;

    private static readonly CallOptions Call = new() { Deadline = Limits.ReadWait };

    private IEtcdKv Kv => subject.Etcd.Kv;

    /// <summary>What is directly below a prefix. Above the prefixes that may be shown, those are the folders.</summary>
    /// <param name="prefix">It need not end with a slash.</param>
    /// <param name="from">The first key; empty for the beginning.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<KeyList> ListAsync(ByteString prefix, ByteString from, CancellationToken stop)
    {
        if (!IsShown(prefix))
        {
            return await AboveAsync(prefix, stop);
        }

        KeyRange all = Below(prefix);
        ByteString? next = from.Span.SequenceCompareTo(all.Key.Span) > 0 ? from : all.Key;
        List<KeyFolder> folders = [];
        List<KeyValue> keys = [];
        long revision = 0;
        while (next is not null && folders.Count + keys.Count < Limits.KeysListed)
        {
            RangeResponse page = await ranges.FirstAsync(Kv, next, all.End, Limits.KeysRead, revision, stop);
            revision = revision == 0 ? page.Header.Revision : revision;
            next = null;
            foreach (IGrouping<(ByteString Name, bool IsFolder), KeyValue> entry in page.Kvs.GroupBy(EntryOf))
            {
                if (folders.Count + keys.Count == Limits.KeysListed)
                {
                    next = entry.First().Key;
                    break;
                }

                // The rest of a large folder is counted and skipped, not read.
                bool isCut = page.More && ReferenceEquals(entry.Last(), page.Kvs[^1]);
                (ByteString name, bool isFolder) = entry.Key;
                next = !isCut ? null : isFolder ? Below(name).End : ByteString.CopyFrom([.. name, 0]);
                if (isFolder)
                {
                    long count = isCut ? (await CountAsync(name, revision, stop)).Count : entry.Count();
                    folders.Add(new KeyFolder(KeyText.Of(name), count));
                }
                else
                {
                    keys.Add(entry.First());
                }
            }
        }

        await AddLeasesAsync(keys, revision, stop);
        IEnumerable<KeyEntry> entries = keys.Select(
            key => new KeyEntry(KeyText.Of(key.Key), key.ModRevision, key.Version, KeyText.Hex(key.Lease)));
        return new KeyList(
            KeyText.Of(prefix), revision, [.. folders], [.. entries], next is null ? null : KeyText.Of(next));

        (ByteString, bool) EntryOf(KeyValue pair) =>
            pair.Key.Span[prefix.Length..].IndexOf((byte)'/') is >= 0 and var at
                ? (ByteString.CopyFrom(pair.Key.Span[..(prefix.Length + at + 1)]), true)
                : (pair.Key, false);
    }

    /// <summary>A key's values, back from a revision; 0 for now.</summary>
    public async Task<KeyHistory> HistoryAsync(ByteString key, long revision, CancellationToken stop)
    {
        KeyValue newest = await ReadAsync(key, revision, stop) ?? throw ApiException.Missing("key", KeyText.Of(key));
        List<KeyRevision> values = [KeyValues.Of(newest, subject.Modules)];
        bool isCompacted = false;
        try
        {
            while (values is { Count: < Limits.RevisionsListed } and [.., { Version: > 1 } last]
                && await ReadAsync(key, last.Revision - 1, stop) is { } older)
            {
                values.Add(KeyValues.Of(older, subject.Modules));
            }
        }
        catch (EtcdException gone) when (gone.Class is ErrorClass.Gone)
        {
            isCompacted = true;
        }

        long ttl =
            newest.Lease == 0 ? -1 : (await subject.Etcd.Lease.TimeToLiveAsync(newest.Lease, false, Call, stop)).TTL;
        return new KeyHistory(
            KeyText.Of(key), newest.CreateRevision, KeyText.Hex(newest.Lease),
            ttl < 0 ? null : TimeSpan.FromSeconds(ttl),
            IsReserved(key), [.. values], values[^1] is { Version: > 1 } end && !isCompacted ? end.Revision - 1 : null,
            isCompacted);
    }

    /// <summary>Puts a value, which keeps the key's lease, or deletes the key.</summary>
    /// <param name="key">Which.</param>
    /// <param name="value">Null deletes it.</param>
    /// <param name="expected">Its mod revision as the caller has seen it, 0 for absent; null for any.</param>
    /// <param name="isDryRun">Whether to say what would happen instead.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<NodeAnswer> ChangeAsync(
        ByteString key, ByteString? value, long? expected, bool isDryRun, CancellationToken stop)
    {
        string name = KeyText.Of(key);
        KeyValue? old = IsReserved(key) ? throw Refusal($"{name} is one of an orchestrator's own keys.")
            : await ReadAsync(key, revision: 0, stop);
        long found = old?.ModRevision ?? 0;
        string what = (old, value) switch
        {
            (null, null) => throw ApiException.Missing("key", name),
            (not null, not null) when expected == 0 => throw new ApiException("AO-API-9507", $"{name} already exists."),
            _ when (expected ?? found) != found => throw Changed(name),
            (_, null) => "is deleted",
            (null, _) => FormattableString.Invariant($"is created with {value.Length} bytes"),
            _ => FormattableString.Invariant($"is changed from {old.Value.Length} to {value.Length} bytes"),
        };
        if (isDryRun)
        {
            return NodeAnswer.Preview($"{name} {what}.");
        }

        TxnResponse done = await Txn.When(Guard.ModRevision(KeyRange.Single(key)).EqualTo(found))
            .Then(value is null ? Op.Delete(KeyRange.Single(key)) : Op.Put(key, value, old?.Lease ?? 0))
            .CommitAsync(Kv, Call, stop);
        return done.Succeeded
            ? new NodeAnswer("done", FormattableString.Invariant($"{name} {what}, at revision {done.Header.Revision}."))
            : throw Changed(name);
    }

    // etcd 3.7 omits the leases of keys that are read without values. So unless one has come, the keys are read whole,
    // a few at a time, and only those few among which there is a lease.
    private async Task AddLeasesAsync(List<KeyValue> keys, long revision, CancellationToken stop)
    {
        foreach (KeyValue[] few in keys.Exists(key => key.Lease != 0) ? [] : keys.Chunk(KeysReadWhole))
        {
            TxnResponse whole = await Txn.When([.. few.Select(key => Guard.Lease(KeyRange.Single(key.Key)).EqualTo(0))])
                .Else([.. few.Select(key => Op.Get(new RangeRequest { Key = key.Key, Revision = revision }))])
                .CommitAsync(Kv, Call with { Repeat = RepeatRule.Idempotent }, stop);
            foreach ((KeyValue key, ResponseOp read) in few.Zip(whole.Responses))
            {
                key.Lease = read.ResponseRange.Kvs.Single().Lease;
            }
        }
    }

    private async Task<KeyValue?> ReadAsync(ByteString key, long revision, CancellationToken stop) =>
        key.IsEmpty ? throw ApiException.Invalid("The key is empty.")
        : !IsShown(key) ? throw Refusal($"{KeyText.Of(key)} is not below a prefix that the dashboard shows.")
        : (await Kv.RangeAsync(new() { Key = key, Revision = revision }, Call, stop)).Kvs.FirstOrDefault();

    private async Task<KeyList> AboveAsync(ByteString prefix, CancellationToken stop)
    {
        ByteString[] below = [.. subject.KeyPrefixes.Where(shown => shown.Span.StartsWith(prefix.Span))];
        RangeResponse[] counts = below is []
            ? throw Refusal($"{KeyText.Of(prefix)} is not below a prefix that the dashboard shows.")
            : await Task.WhenAll(below.Select(shown => CountAsync(shown, revision: 0, stop)));
        return new KeyList(
            KeyText.Of(prefix), counts.Max(count => count.Header.Revision),
            [.. below.Zip(counts, (shown, count) => new KeyFolder(KeyText.Of(shown), count.Count))], [], Next: null);
    }

    private Task<RangeResponse> CountAsync(ByteString prefix, long revision, CancellationToken stop) =>
        ranges.FirstAsync(Kv, Below(prefix).Key, Below(prefix).End, limit: 1, revision, stop);

    private bool IsShown(ByteString key) => subject.KeyPrefixes.Any(shown => key.Span.StartsWith(shown.Span));

    private bool IsReserved(ByteString key) =>
        key.Span.IndexOf(Encoding.UTF8.GetBytes($"/{subject.ReservedPath}/")) >= 0
        || key.Span.StartsWith(subject.Election.Key.Span) || key.Span.StartsWith(subject.Members.Key.Span);

    private static KeyRange Below(ByteString prefix) => prefix.IsEmpty ? KeyRange.EntireStore : KeyRange.Prefix(prefix);

    private static ApiException Refusal(string why) => new("AO-API-9506", why, StatusCodes.Status403Forbidden);

    private static ApiException Changed(string name) => new("AO-API-9507", $"{name} has changed since it was read.");
}

using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Commits;

/// <summary>Says what fills a store, and what helps against that. Thread-safe.</summary>
/// <remarks>etcd can count keys, but cannot add up their sizes. So the first keys of a folder stand for all of them.
/// </remarks>
/// <param name="root">The prefix of all keys of jobs.</param>
internal sealed class StoreContents(ICommitStore store, string root, TimeProvider time)
{
    private const int SampleKeys = 16;
    private const int BytesPerRevision = 64;
    private const double MiB = 1 << 20;
    private const string HistoryAdvice = "Run `ao store reclaim --cluster`, and start an external etcd with "
        + "--auto-compaction-retention=5m.";

    // Counting walks all keys, and a full store is asked about often.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(10);

    private static readonly ImmutableArray<Group> Groups =
    [
        new(
            "ids",
            "Ids expire within a day, unless DuplicateWindow is longer. To free them sooner, run `ao entity forget-ids "
                + "KIND --older-than DURATION`, or raise the quota. A shorter DuplicateWindow only affects new calls.",
            ["seen/", "expiry/", "entity/reply/", "entity/recent/", "entity/long/", "entity/ids/", "entity/prints/"]),
        new("states", "Delete entities or jobs, or raise the quota.", ["entity/state/", "checkpoint/"]),
        new(
            "backlog",
            "Find the receivers of the waiting commands and reminders with `ao inbox list`.",
            ["inbox/", "entity/inbox/", "entity/due/", "outbox/"]),
    ];

    private volatile Estimate? _last;

    /// <returns>A few sentences.</returns>
    public async Task<string> DescribeAsync(StoreUsage usage)
    {
        Estimate? estimate = _last;
        if (estimate is null || time.GetElapsedTime(estimate.At) >= MaxAge)
        {
            try
            {
                _last = estimate = new Estimate(await MeasureAsync().ConfigureAwait(false), time.GetTimestamp());
            }
            catch (EtcdException failure)
            {
                return $"Its contents could not be counted ({failure.Text}). {HistoryAdvice}";
            }
        }

        List<(string Name, long Bytes, string Advice)> parts =
        [
            .. Groups.Zip(estimate.Bytes, (group, bytes) => (group.Name, bytes, group.Advice)),
            ("history and other keys", Math.Max(0, usage.UsedBytes - estimate.Bytes.Sum()), HistoryAdvice),
        ];
        parts.Sort((left, right) => right.Bytes.CompareTo(left.Bytes));
        IEnumerable<string> sizes =
            parts.Select(part => FormattableString.Invariant($"{part.Name} {part.Bytes / MiB:0.#}"));
        return $"Estimated MiB: {string.Join(", ", sizes)}. {parts[0].Advice}";
    }

    private async Task<long[]> MeasureAsync()
    {
        long[] bytes = new long[Groups.Length];
        foreach ((int index, Group group) in Groups.Index())
        {
            foreach (KeyRange range in group.Folders.Select(folder => KeyRange.Prefix(root + folder)))
            {
                var first = new RangeRequest
                {
                    Key = range.Key,
                    RangeEnd = range.End,
                    Limit = SampleKeys,
                    Serializable = true,
                };
                TxnResponse read = await store.TxnAsync(new() { Success = { Op.Get(first) } }).ConfigureAwait(false);
                RangeResponse sample = read.Responses[0].ResponseRange;
                long sampled = sample.Kvs.Sum(stored => (long)stored.CalculateSize() + BytesPerRevision);
                bytes[index] += sampled * sample.Count / Math.Max(1, sample.Kvs.Count);
            }
        }

        return bytes;
    }

    private sealed record Group(string Name, string Advice, string[] Folders);

    private sealed record Estimate(long[] Bytes, long At);
}

using System.Text.Json;

namespace ActorOrchestrator.Tests.Jobs.Faults.Durable;

/// <summary>Compares every checkpoint that was ever committed with what the callers have submitted.</summary>
internal sealed class BankAudit
{
    private const string Checkpoints = $"/app/__ao__/jobs/checkpoint/{BankService.Kind}/";
    private const string EndKey = $"{Checkpoints}~audit";

    private readonly ILookup<string, Posting> _postings;

    private BankAudit(ILookup<string, Posting> postings) => _postings = postings;

    /// <summary>The seconds whose runs have reached the ledger, in that order.</summary>
    public long[] Ticks => [.. _postings[BankService.Ledger].Select(posting => posting.Number)];

    /// <summary>Collects all checkpoints until <see cref="EndAsync"/> is called.</summary>
    /// <remarks>Call it before the run: etcd 3.4 takes minutes to replay a long history.</remarks>
    public static async Task<BankAudit> FollowAsync(IEtcdClient etcd)
    {
        List<(string Job, Posting Posting)> commits = [];
        await using IEtcdWatcher watcher =
            etcd.Watch.Open(new WatchSpec(KeyRange.Prefix(Checkpoints)) { StartRevision = 1 });
        await foreach (Event commit in watcher.ReadAllAsync().SelectMany(batch => batch.Events))
        {
            string key = commit.Kv.Key.ToStringUtf8();
            if (key is EndKey)
            {
                break;
            }

            Posting posting = JsonSerializer.Deserialize<Posting>(commit.Kv.Value.Span, JsonSerializerOptions.Web)!;
            commits.Add((key[Checkpoints.Length..], posting));
        }

        return new BankAudit(commits.ToLookup(one => one.Job, one => one.Posting, StringComparer.Ordinal));
    }

    public static async Task EndAsync(IEtcdClient etcd) => await etcd.Kv.PutAsync(EndKey, "");

    /// <param name="journal">The lines of all callers.</param>
    /// <param name="firstSecond">The schedule existed at this second.</param>
    /// <param name="lastSecond">Its runs were awaited up to this one.</param>
    public IEnumerable<(string Invariant, string Evidence)> Violations(
        IReadOnlyList<Entry> journal, long firstSecond, long lastSecond) =>
    [
        .. BrokenChains().Select(line => ("Each checkpoint continues the one before it", line)),
        .. WrongTransfers(journal).Select(line => ("Each transfer is debited once and credited once", line)),
        .. StoredTwice(journal).Select(line => ("At most one caller is told that an id is new", line)),
        .. WrongTicks(firstSecond, lastSecond).Select(line => ("Each second is committed once, in order", line)),
    ];

    private static IEnumerable<string> StoredTwice(IReadOnlyList<Entry> journal) => journal
        .Where(entry => entry.Act is Act.Stored).CountBy(entry => entry.Number)
        .Where(count => count.Value > 1).Select(count => $"{count.Key} was new {count.Value} times");

    // So each balance is the sum of its postings, and no posting was overwritten by an instance that did not know it.
    private IEnumerable<string> BrokenChains() =>
        from job in _postings
        from pair in job.Prepend(Posting.None).Zip(job)
        where pair.Second != pair.First.Next(pair.Second.Number, pair.Second.Cents)
        select $"{job.Key}: {pair.Second} follows {pair.First}";

    private IEnumerable<string> WrongTransfers(IReadOnlyList<Entry> journal)
    {
        IEnumerable<(long Number, string Account, long Cents)> expected = journal
            .Where(entry => entry.Act is Act.Submitted).Select(entry => Transfer.Of(entry.Number))
            .SelectMany(one => new[] { (one.Number, one.From, -one.Cents), (one.Number, one.To, one.Cents) });
        var actual = BankService.Accounts
            .SelectMany(account => _postings[account].Select(posting => (posting.Number, account, posting.Cents)))
            .CountBy(posting => posting).ToDictionary();
        foreach ((long Number, string Account, long Cents) posting in expected)
        {
            actual.Remove(posting, out int count);
            if (count != 1)
            {
                yield return $"{posting} was applied {count} times";
            }
        }

        foreach ((long, string, long) posting in actual.Keys)
        {
            yield return $"{posting} belongs to no transfer";
        }
    }

    private IEnumerable<string> WrongTicks(long firstSecond, long lastSecond)
    {
        long[] ticks = Ticks;
        if (ticks is [] || ticks[0] > firstSecond || ticks[^1] < lastSecond)
        {
            yield return $"{ticks.Length} runs do not cover {firstSecond} to {lastSecond}";
        }

        foreach ((long before, long tick) in ticks.Zip(ticks.Skip(1)).Where(pair => pair.Second != pair.First + 1))
        {
            yield return $"{tick} follows {before}";
        }
    }
}

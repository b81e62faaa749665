using System.Collections.Concurrent;
using ActorOrchestrator.ChangeCapture.Planning;
using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Creates the topics of a running feed if its file asks for that, and stops the feed when the cluster or a
/// topic has another id than before: what was sent is gone then, and no write would tell. It leaves a note when
/// outbox events go to a compacted topic.</summary>
internal sealed class TopicKeeper : IAsyncDisposable
{
    /// <summary>The name of the cluster among the ids; no topic can have it.</summary>
    private const string Whole = "*";

    private readonly SinkContext _context;
    private readonly Cluster _cluster;
    private readonly ConcurrentDictionary<string, bool> _written = new(StringComparer.Ordinal);
    private readonly HashSet<string> _existing = new(StringComparer.Ordinal);

    // The topics that have taken outbox events, and whether their cleanup.policy was checked.
    private readonly ConcurrentDictionary<string, bool> _eventTopics = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _closing = new();
    private readonly SemaphoreSlim _isNew = new(1);
    private readonly Task _watching;
    private ImmutableSortedDictionary<string, string> _ids;
    private volatile bool _hasFoundLoss;

    public TopicKeeper(SinkContext context, ClientOptions options)
    {
        (_context, _cluster) = (context, new Cluster(options));
        _ids = (context.Ids ?? ImmutableSortedDictionary<string, string>.Empty).WithComparers(StringComparer.Ordinal);
        _watching = WatchAsync(_closing.Token);
    }

    /// <summary>Topics that have taken messages, up to a limit.</summary>
    public IEnumerable<string> Written =>
        _ids.Keys.Where(name => name is not Whole).Union(_written.Keys, StringComparer.Ordinal);

    /// <summary>Whether a topic or the cluster was found with another id.</summary>
    public bool HasFoundLoss => _hasFoundLoss;

    /// <summary>A topic whose last attempt has failed is looked for again: it may have been deleted.</summary>
    /// <exception cref="SinkException">One is missing, and cannot be created.</exception>
    public async Task PrepareAsync(List<Parcel> round, CancellationToken cancel)
    {
        if (_watching.IsFaulted)
        {
            await _watching.ConfigureAwait(false);
        }

        if (_context.Spec.Sink.NewTopics is not { } how)
        {
            return;
        }

        ILookup<string, Parcel> unknown = round.Where(MayNeedTopic).ToLookup(one => one.Topic, StringComparer.Ordinal);
        (string Name, Error Error)[] found =
            await _cluster.FindAsync(unknown.Select(topic => topic.Key), cancel).ConfigureAwait(false);
        (string, string?)[] missing =
        [
            .. found.Where(topic => topic.Error.Code is ErrorCode.UnknownTopicOrPart).Select(topic =>
                (topic.Name, PolicyFor(unknown[topic.Name], how.AreCompacted))),
        ];
        if (missing is not [])
        {
            _context.RequireSession();
            await _cluster.CreateAsync(missing, how, isTrial: false, cancel).ConfigureAwait(false);
        }

        if (_existing.Count >= Limits.CachedTables)
        {
            _existing.Clear();
        }

        _existing.UnionWith(unknown.Select(topic => topic.Key));
    }

    /// <summary>Brokers that create topics automatically deny a missing one to a user who lacks Create. A request that
    /// does not allow creation tells the two causes apart.</summary>
    /// <exception cref="SinkException">No broker answers.</exception>
    public async Task ClarifyAsync(Parcel failed, CancellationToken cancel)
    {
        if (failed.Failure?.Code is ErrorCode.TopicAuthorizationFailed
            && await _cluster.FindAsync([failed.Topic], cancel).ConfigureAwait(false) is [var found]
            && Refusals.IsMissing(found.Error))
        {
            failed.Failure = found.Error;
        }
    }

    public void Confirmed(List<Parcel> round)
    {
        bool isNew = false;
        foreach (Parcel one in Parcel.FirstOfEachRun(round).Where(one => one.Failure is null)
            .DistinctBy(one => one.Topic, StringComparer.Ordinal))
        {
            isNew |= !_written.ContainsKey(one.Topic) && _written.Count < Limits.WatchedTopics
                && _written.TryAdd(one.Topic, true);
            isNew |= !_eventTopics.ContainsKey(one.Topic) && IsEvent(one) && _eventTopics.Count < Limits.CachedTables
                && _eventTopics.TryAdd(one.Topic, false);
        }

        if (isNew && _isNew.CurrentCount is 0)
        {
            _isNew.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync().ConfigureAwait(false);
        await _watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _cluster.DisposeAsync().ConfigureAwait(false);
        _closing.Dispose();
        _isNew.Dispose();
    }

    /// <summary>A watermark must not bring back the deleted topic of a dropped table.</summary>
    private bool MayNeedTopic(Parcel parcel) =>
        !parcel.IsWatermark && (parcel.Failure is not null || !_existing.Contains(parcel.Topic));

    private bool IsEvent(Parcel parcel) =>
        parcel.Change.Row is not null && _context.Spec.IsOutboxTable(parcel.Change.Table.Id);

    /// <summary>It is explicit where compaction would do harm, since the brokers' default may be compact.</summary>
    private string? PolicyFor(IEnumerable<Parcel> messages, bool wantsCompaction)
    {
        if (_context.Spec.HasWatermarks || _context.Spec.SendsTruncates
            || messages.Any(one => one.Change.Row is null || one.Message.Key is null || IsEvent(one)))
        {
            return "delete";
        }

        return wantsCompaction ? "compact" : null;
    }

    private async Task CheckEventTopicsAsync(CancellationToken stop)
    {
        string[] topics = [.. _eventTopics.Where(topic => !topic.Value).Select(topic => topic.Key)];
        if (await _cluster.CleanupPoliciesAsync(topics, stop).ConfigureAwait(false) is { } policies)
        {
            Array.ForEach(topics, topic => _eventTopics[topic] = true);
            foreach (Finding warning in CompactionCheck.OfEvents(policies))
            {
                _context.Note(NoteList.Dated(warning, _context.Time.GetUtcNow()));
            }
        }
    }

    private async Task WatchAsync(CancellationToken stop)
    {
        while (true)
        {
            using var due = new CancellationTokenSource(Limits.TopicLook, _context.Time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, due.Token);
            await _isNew.WaitAsync(either.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            stop.ThrowIfCancellationRequested();
            try
            {
                await LookAsync(stop).ConfigureAwait(false);
                await CheckEventTopicsAsync(stop).ConfigureAwait(false);
            }
            catch (SinkException)
            {
                // Brokers that are away are reported by the next write; the ids are compared when they are back.
            }
        }
    }

    private async Task LookAsync(CancellationToken stop)
    {
        if (await _cluster.FindAsync(Written.Take(1), stop).ConfigureAwait(false) is [])
        {
            return;
        }

        if (await _cluster.IdAsync().ConfigureAwait(false) is { } id && Differs(Whole, id))
        {
            // An empty id is not known yet. The name stays, so that there is a topic to ask for.
            _ids = _ids.SetItems(_ids.Keys.Select(name => KeyValuePair.Create(name, name is Whole ? id : "")));
            ReportLoss("The Kafka cluster id has changed, so earlier messages are missing.", "'*.*'");
        }

        _ids = _ids.AddRange(Written.Take(Limits.WatchedTopics).Where(name => !_ids.ContainsKey(name))
            .Select(name => KeyValuePair.Create(name, "")));
        _context.Remember(_ids);
        List<string> recreated = [];
        foreach (TopicDescription topic in
            await _cluster.DescribeAsync([.. Written.Take(Limits.WatchedTopics)], stop).ConfigureAwait(false))
        {
            if (topic.TopicId is { } made && (long)made.LeastSignificantBits is not 0 && Differs(topic.Name, $"{made}"))
            {
                recreated.Add(topic.Name);
            }
        }

        if (recreated is not [])
        {
            string names = string.Join(", ", recreated);
            ReportLoss($"These topics were deleted and recreated, so their earlier rows are gone: {names}.", "TABLE");
        }

        _context.Remember(_ids);
    }

    /// <summary>Remembers the id.</summary>
    private bool Differs(string name, string id)
    {
        bool differs = _ids.TryGetValue(name, out string? former) && former is not ""
            && !former.Equals(id, StringComparison.Ordinal);
        _ids = _ids.SetItem(name, id);
        return differs;
    }

    /// <summary>It must come before the new ids are remembered, or a crash in between would hide the loss.</summary>
    private void ReportLoss(string what, string tables)
    {
        _hasFoundLoss = true;
        _context.Lost(
            $"{what} To send the rows again, run `ao feed snapshot {_context.Feed} {tables}`, and resume the feed. "
            + "Or resume it with --from: an earlier time replays changes, and its own position only continues.");
    }
}

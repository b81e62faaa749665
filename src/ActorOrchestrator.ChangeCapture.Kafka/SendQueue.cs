namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The messages of a batch that the brokers do not have yet. They leave in rounds, and a round is answered
/// before the next begins, so that no key can overtake itself. Pure.</summary>
/// <param name="areRoundsAtomic">Whether a round is a transaction, of which nothing counts if anything fails.</param>
internal sealed class SendQueue(bool areRoundsAtomic)
{
    // The bytes that a topic takes in one round, since its broker has refused more.
    private readonly Dictionary<string, long> _caps = new(StringComparer.Ordinal);
    private List<Parcel> _waiting = [];

    // The next batch, which fills the room that the last rounds of this one leave.
    private List<Parcel> _following = [];

    // While it is refused, it is tried alone, or each aborted round would repeat the messages of the others.
    private string? _suspect;

    public bool IsEmpty => _waiting is [];

    public int Count => _waiting.Count;

    public bool HasFollowers => _following is not [];

    /// <summary>What the brokers confirm is removed from the list.</summary>
    public void Begin(List<Parcel> batch) => (_waiting, _following, _suspect) = (batch, [], null);

    /// <summary>Lets rounds continue into the next batch until one fails. The list keeps what is left for
    /// <see cref="Begin"/>.</summary>
    public void Follow(List<Parcel> next) => _following = next;

    /// <summary>At least one message, and for each partition its next ones.</summary>
    /// <param name="window">Their bytes.</param>
    /// <param name="batches">Null if a partition may get several record batches.</param>
    public List<Parcel> NextRound(long window, PartitionBatches? batches)
    {
        IEnumerable<Parcel> candidates =
            _suspect is null ? _waiting.Concat(_following) : _waiting.Where(one => Is(one, _suspect));
        List<Parcel> round = [];
        Dictionary<string, long> used = new(StringComparer.Ordinal);
        long bytes = 0;
        foreach (Parcel next in batches?.FirstOf(candidates) ?? candidates)
        {
            bytes += next.Size;
            bool isOverCap = _caps.Count > 0 && _caps.TryGetValue(next.Topic, out long cap)
                && (used[next.Topic] = used.GetValueOrDefault(next.Topic) + next.Size) > cap;
            if (round is not [] && (bytes > window || isOverCap))
            {
                break;
            }

            round.Add(next);
        }

        return round;
    }

    /// <summary>Removes what need not be sent again: what was confirmed, unless it follows a failed message of its
    /// key, which would then be the last. Messages without a key count as one key.</summary>
    /// <param name="sent">The start of a round, with the outcomes.</param>
    /// <param name="blamed">The message that has failed for a reason of its own; null if none has failed.</param>
    /// <returns>Whether anything was removed.</returns>
    public bool Settle(List<Parcel> sent, Parcel? blamed)
    {
        if (blamed is null)
        {
            sent.ForEach(one => one.IsDone = true);
        }
        else if (!areRoundsAtomic)
        {
            HashSet<(string, int?, string?)> failed = [];
            foreach (Parcel one in sent)
            {
                string? hex = one.Message.Key is { } bytes ? Convert.ToHexString(bytes) : null;
                (string, int?, string?) key = (one.Topic, one.Message.Partition, hex);
                one.IsDone = one.Failure is null && !failed.Contains(key);
                if (!one.IsDone)
                {
                    failed.Add(key);
                }
            }
        }

        _suspect = areRoundsAtomic ? blamed?.Topic : null;
        _following.RemoveAll(one => one.IsDone);
        _following = blamed is null ? _following : [];
        return _waiting.RemoveAll(one => one.IsDone) > 0;
    }

    /// <summary>Drops the watermarks for a topic that was deleted: it has no consumer that waits for them.</summary>
    public void DropWatermarks(string topic)
    {
        _waiting.RemoveAll(one => one.IsWatermark && Is(one, topic));
        _suspect = null;
    }

    /// <summary>A broker holds all that it gets for a partition at once against the topic's limit.</summary>
    /// <returns>False if the refused message was alone, and so is too large itself.</returns>
    public bool Narrow(List<Parcel> sent, Parcel refused)
    {
        Parcel[] same = [.. sent.Where(one => Is(one, refused.Topic))];
        if (same is [_])
        {
            return false;
        }

        if (_caps.Count >= Limits.CachedTables)
        {
            _caps.Clear();
        }

        _caps[refused.Topic] = same.Sum(one => one.Size) / 2;
        return true;
    }

    private static bool Is(Parcel parcel, string topic) => parcel.Topic.Equals(topic, StringComparison.Ordinal);
}

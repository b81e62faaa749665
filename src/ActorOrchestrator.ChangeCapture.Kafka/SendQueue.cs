using System.Runtime.InteropServices;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The messages of a batch that the brokers do not have yet. They leave in rounds. Pure.</summary>
/// <param name="areRoundsAtomic">Whether a round is a transaction, of which nothing counts if anything fails.</param>
/// <param name="messageBytes">A larger message is a round of its own. If it fails the feed, all that precedes it has
/// then been delivered, and nothing that follows it.</param>
internal sealed class SendQueue(bool areRoundsAtomic, long messageBytes)
{
    // The bytes that a topic takes in one record batch, since its broker has refused more.
    private ImmutableDictionary<string, long> _caps = ImmutableDictionary.Create<string, long>(StringComparer.Ordinal);
    private List<Parcel> _waiting = [];

    // The next batch, if its first round overlaps the last one of this batch.
    private List<Parcel> _following = [];

    // While it is refused, it is tried alone, or each aborted round would repeat the messages of the others.
    private string? _suspect;

    // Of a round, while an invalid message of this batch is searched for.
    private int? _mostMessages;

    public bool IsEmpty => _waiting is [];

    public int Count => _waiting.Count;

    public bool HasFollowers => _following is not [];

    /// <summary>What the brokers confirm is removed from the list.</summary>
    public void Begin(List<Parcel> batch) => (_waiting, _following, _suspect, _mostMessages) = (batch, [], null, null);

    /// <summary>At least one message.</summary>
    /// <param name="window">Their bytes.</param>
    public Round NextRound(long window) => Fill(
        new Round { Caps = _caps },
        CollectionsMarshal.AsSpan(_suspect is null ? _waiting : _waiting.FindAll(one => Is(one, _suspect))),
        window);

    /// <summary>The round that follows one in flight; null if there is none, or if it must wait for the outcome.
    /// </summary>
    /// <param name="current">Is not settled yet.</param>
    /// <param name="next">The next batch, or nothing. The list keeps what is left for <see cref="Begin"/>.</param>
    /// <param name="window">The bytes of the round.</param>
    public Round? RoundAfter(Round current, List<Parcel> next, long window)
    {
        bool isLast = current.Parcels.Count == _waiting.Count;
        ReadOnlySpan<Parcel> rest =
            isLast ? CollectionsMarshal.AsSpan(next) : CollectionsMarshal.AsSpan(_waiting)[current.Parcels.Count..];
        if (rest is [] || _suspect is not null || _mostMessages is not null
            || IsOversized(current.Parcels[0]) || IsOversized(rest[0]))
        {
            return null;
        }

        _following = isLast ? next : [];
        return Fill(new Round { Caps = _caps, Overlaps = true }, rest, window);
    }

    /// <summary>Removes what need not be sent again: what was confirmed, unless it follows a failed message of its
    /// key, which would then be the last. Messages without a key count as one key.</summary>
    /// <param name="sent">A confirmed round, or all that was sent when rounds stopped, with the outcomes.</param>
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
        _following = [];
        return _waiting.RemoveAll(one => one.IsDone) > 0;
    }

    /// <summary>Drops the watermarks for a topic that was deleted: it has no consumer that waits for them.</summary>
    public void DropWatermarks(string topic)
    {
        _waiting.RemoveAll(one => one.IsWatermark && Is(one, topic));
        _suspect = null;
    }

    /// <summary>A broker applies the topic's limit to a whole record batch.</summary>
    /// <returns>False if the refused message was alone, and so is too large itself.</returns>
    public bool Narrow(List<Parcel> sent, Parcel refused)
    {
        if (sent is [_])
        {
            return false;
        }

        long bytes = sent.Where(one => one.Queue == refused.Queue && one.Failure is not null).Sum(one => one.Size);
        _caps = (_caps.Count < Limits.CachedTables ? _caps : _caps.Clear()).SetItem(refused.Topic, bytes / 2);
        return true;
    }

    /// <summary>Halves the rounds of this batch. A broker rejects a whole record batch for one invalid message, and
    /// the operator must not be told to skip another one.</summary>
    /// <returns>False if the rejected message was alone.</returns>
    public bool Isolate(List<Parcel> sent)
    {
        _mostMessages = Math.Max(1, sent.Count / 2);
        return sent.Count > 1;
    }

    private Round Fill(Round round, ReadOnlySpan<Parcel> candidates, long window)
    {
        foreach (Parcel next in candidates[..Math.Min(candidates.Length, _mostMessages ?? int.MaxValue)])
        {
            if (round.Parcels is [var first, ..]
                && (round.Bytes + next.Size > window || IsOversized(first) || IsOversized(next)))
            {
                break;
            }

            round.Add(next);
        }

        return round;
    }

    private bool IsOversized(Parcel parcel) => parcel.Size > messageBytes
        || (!_caps.IsEmpty && _caps.TryGetValue(parcel.Topic, out long cap) && parcel.Size > cap);

    private static bool Is(Parcel parcel, string topic) => parcel.Topic.Equals(topic, StringComparison.Ordinal);
}

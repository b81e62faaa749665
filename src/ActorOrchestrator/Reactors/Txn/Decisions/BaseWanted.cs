namespace ActorOrchestrator.Reactors.Txn;

/// <summary>From when on a snapshot is good enough for the next attempt (C6).</summary>
/// <param name="AtLeast">The tree's own last write.</param>
/// <param name="Seen">Guards that did not hold: the snapshot must know what they were told. It is not enough to wait
/// for the revision of the answer's header: that may be a change elsewhere, which the watch never delivers.</param>
/// <param name="IsOwed">Whether the store has it, so that the watch must bring it; false for a change that may never
/// happen.</param>
internal sealed record BaseWanted(long AtLeast, ImmutableArray<SeenKey> Seen, bool IsOwed = true)
{
    /// <summary>Keys that are held, of which must be known whether they have existed since a revision.</summary>
    public ImmutableArray<EtcdKey> Held { get; init; } = [];

    /// <summary>See <see cref="Held"/>.</summary>
    public long HeldSince { get; init; }

    public static BaseWanted From(long revision) => new(revision, []);

    /// <summary>Any snapshot that differs from the one of a revision.</summary>
    public static BaseWanted After(long revision) => new(revision + 1, [], IsOwed: false);

    /// <summary>Whether a snapshot is new enough.</summary>
    public bool IsMetBy(Snapshot snapshot)
    {
        if (snapshot.Revision < AtLeast)
        {
            return false;
        }

        foreach (SeenKey seen in Seen)
        {
            KeyState? known = snapshot.Keys.Find(seen.Guard.Key) ?? snapshot.Reserved.Find(seen.Guard.Key);
            bool isStale = seen.Guard.IsRange || seen.ModRevision > 0
                ? snapshot.Revision < seen.ModRevision
                : known is not null && known.ModRevision == seen.Guard.ModRevision;
            if (isStale)
            {
                return false;
            }
        }

        return true;
    }
}

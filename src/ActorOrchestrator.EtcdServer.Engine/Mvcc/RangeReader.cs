using static ActorOrchestrator.Etcd.Protocol.RangeRequest.Types;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Answers ranges.</summary>
/// <param name="keys">The newest records.</param>
/// <param name="latest">Their revision.</param>
/// <param name="horizon">How far back it can be read.</param>
internal readonly struct RangeReader(KeyTree keys, long latest, Horizon horizon)
{
    /// <summary>The revision that a read asks for.</summary>
    /// <param name="asked">0 or less for the latest.</param>
    /// <exception cref="RefusedException">It is compacted, or in the future.</exception>
    public long RevisionOf(long asked) => asked switch
    {
        <= 0 => latest,
        _ when asked > latest => throw new RefusedException(EtcdErrorTexts.FutureRevision),
        _ when asked < horizon.Revision => throw new RefusedException(EtcdErrorTexts.Compacted),
        _ => asked,
    };

    /// <summary>Reads.</summary>
    /// <exception cref="RefusedException">The revision is compacted, or in the future.</exception>
    public RangeResult Read(RangeRequest request)
    {
        long revision = RevisionOf(request.Revision);
        if (revision == latest)
        {
            return Read(request, revision);
        }

        Horizon entered = horizon.Enter(revision);
        try
        {
            return Read(request, revision);
        }
        finally
        {
            entered.Leave();
        }
    }

    /// <summary>The pairs of a range at a revision, in the order of keys. Compaction waits until the enumeration is
    /// disposed, so it must not wait for a client.</summary>
    /// <exception cref="RefusedException">The revision is compacted, or in the future.</exception>
    public IEnumerable<Record> Scan(KeyRange range, long at)
    {
        long revision = RevisionOf(at);
        Horizon? entered = revision == latest ? null : horizon.Enter(revision);
        try
        {
            foreach (Record newest in keys.In(range))
            {
                if (newest.At(revision) is { IsTombstone: false } record)
                {
                    yield return record;
                }
            }
        }
        finally
        {
            entered?.Leave();
        }
    }

    /// <summary>Refuses what <see cref="ReadPart"/> could not read.</summary>
    /// <remarks><para>Unlike a range of its own, one in a transaction has no revision below zero: so has etcd it.
    /// </para></remarks>
    /// <exception cref="RefusedException">The revision is compacted, or in the future.</exception>
    public void CheckPart(RangeRequest request)
    {
        if (request.Revision < 0 && request.Revision < horizon.Revision)
        {
            throw new RefusedException(EtcdErrorTexts.Compacted);
        }

        RevisionOf(request.Revision);
    }

    /// <summary>Reads as a part of a transaction: the answer has a header with the revision of now (T2).</summary>
    public RangeResponse ReadPart(RangeRequest request) =>
        Read(request).ToMessage(new ResponseHeader { Revision = latest });

    /// <summary>Whether a range asks only for keys of some revisions.</summary>
    public static bool HasFilter(RangeRequest request) =>
        (request.MinModRevision | request.MaxModRevision | request.MinCreateRevision | request.MaxCreateRevision) != 0;

    private static bool Passes(Record record, RangeRequest request) =>
        (request.MinModRevision == 0 || record.Main >= request.MinModRevision)
        && (request.MaxModRevision == 0 || record.Main <= request.MaxModRevision)
        && (request.MinCreateRevision == 0 || record.Created >= request.MinCreateRevision)
        && (request.MaxCreateRevision == 0 || record.Created <= request.MaxCreateRevision);

    // A read in the order of keys needs one more than the limit, to know of more. So does one without an order, which
    // is sorted afterwards: etcd keeps that for old clients.
    private static int MostFetched(RangeRequest request)
    {
        bool isCutFirst = !HasFilter(request) && (request.SortOrder is SortOrder.None
            || (request.SortOrder is not SortOrder.Descend && request.SortTarget is SortTarget.Key));
        return request switch
        {
            { CountOnly: true } => 0,
            { Limit: > 0 and < int.MaxValue } when isCutFirst => (int)request.Limit + 1,
            _ => int.MaxValue,
        };
    }

    private static int Order(Record one, Record other, RangeRequest request)
    {
        int order = request.SortTarget switch
        {
            SortTarget.Version => one.Version.CompareTo(other.Version),
            SortTarget.Create => one.Created.CompareTo(other.Created),
            SortTarget.Mod => one.Main.CompareTo(other.Main),
            SortTarget.Value => one.Value.Span.SequenceCompareTo(other.Value.Span),
            _ => one.KeySpan.SequenceCompareTo(other.KeySpan),
        };
        order = request.SortOrder is SortOrder.Descend ? -order : order;

        // Ties keep the order of keys.
        return order != 0 ? order : one.KeySpan.SequenceCompareTo(other.KeySpan);
    }

    private RangeResult Read(RangeRequest request, long revision)
    {
        List<Record> found = Fetch(request, revision, out long count);
        if (request.SortTarget is not SortTarget.Key || request.SortOrder is SortOrder.Descend)
        {
            found.Sort((one, other) => Order(one, other, request));
        }

        bool hasMore = request.Limit > 0 && request.Limit < found.Count;
        if (hasMore)
        {
            found.RemoveRange((int)request.Limit, found.Count - (int)request.Limit);
        }

        return new RangeResult(found, count, hasMore, request.KeysOnly);
    }

    private List<Record> Fetch(RangeRequest request, long revision, out long count)
    {
        var range = KeyRange.Of(request.Key, request.RangeEnd);
        int most = MostFetched(request);

        // The tree knows how many keys there are now, not how many there were.
        bool isCounted = revision == latest && !range.IsPoint;
        count = isCounted ? keys.CountIn(range) : 0;
        var found = new List<Record>((int)Math.Min(count, most));
        foreach (Record newest in keys.In(range))
        {
            if (isCounted && found.Count == most)
            {
                break;
            }

            if (newest.At(revision) is { IsTombstone: false } record)
            {
                count += isCounted ? 0 : 1;
                if (found.Count < most && Passes(record, request))
                {
                    found.Add(record);
                }
            }
        }

        return found;
    }
}

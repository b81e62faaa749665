using Google.Protobuf;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>The ids of a partition whose replies have expired, which is nearly all of a day. Pure.</summary>
internal sealed class IdChunks
{
    private const int MinSpareIds = 64;

    // Building a filter takes about as long as this many searches without it. A partition that has just moved answers
    // the calls that have waited for it first.
    private const int SearchesBeforeFilter = 100;

    private readonly SortedList<(long Until, int Number), IdChunk> _chunks = [];
    private IdFilter? _filter;
    private int _searches;

    /// <summary>In the order in which they expire.</summary>
    public IList<IdChunk> All => _chunks.Values;

    /// <summary>Of the ids in all chunks.</summary>
    public long Count { get; private set; }

    /// <summary>With the filter, even before that is built. A filter shrinks only when it is half empty.</summary>
    public long MemoryBytes
    {
        get
        {
            var size = IdSize.InChunks(Count);
            return Math.Max(size.Memory, size.Stored + (_filter?.Bytes ?? 0));
        }
    }

    /// <summary>Takes a stored chunk, before the first search.</summary>
    public void Load(IdChunk chunk)
    {
        Count += chunk.Count - (Get(chunk.Until, chunk.Number)?.Count ?? 0);
        _chunks[(chunk.Until, chunk.Number)] = chunk;
    }

    public IdChunk? Get(long until, int number) => _chunks.GetValueOrDefault((until, number));

    /// <param name="at">In Unix seconds.</param>
    /// <returns>Null if the id is not remembered at that time.</returns>
    public Fingerprint? Find(IdHash hash, long at)
    {
        if (_filter is null && ++_searches >= SearchesBeforeFilter)
        {
            _filter = BuildFilter();
        }

        if (_filter?.MayHave(hash) is false)
        {
            return null;
        }

        // Newest first, because most repetitions come soon.
        for (int index = All.Count - 1; index >= 0 && at < All[index].Until; index--)
        {
            if (All[index].Find(hash) is { } fingerprint)
            {
                return fingerprint;
            }
        }

        return null;
    }

    /// <summary>The chunk that takes the next ids with this end. It may be new.</summary>
    public IdChunk OpenFor(long until)
    {
        IdChunk? last = All.LastOrDefault(chunk => chunk.Until == until);
        return last is { Count: < IdChunk.Capacity }
            ? last
            : new IdChunk(until, last is null ? 0 : last.Number + 1, ByteString.Empty);
    }

    /// <param name="added">The ids that the chunk has gained.</param>
    public void Replace(IdChunk chunk, IEnumerable<IdHash> added)
    {
        Load(chunk);
        foreach (IdHash hash in added)
        {
            _filter?.Add(hash);
        }

        if (_filter is { IsFull: true })
        {
            _filter = BuildFilter();
        }
    }

    /// <param name="until">In Unix seconds.</param>
    public void RemoveUntil(long until)
    {
        while (All.Count > 0 && All[0].Until <= until)
        {
            Count -= All[0].Count;
            _chunks.RemoveAt(0);
        }

        if (2 * NeededCapacity() < _filter?.Capacity)
        {
            _filter = BuildFilter();
        }
    }

    private IdFilter BuildFilter()
    {
        var filter = new IdFilter(NeededCapacity());
        foreach (IdChunk chunk in All)
        {
            filter.AddAll(chunk.Hashes.Span);
        }

        return filter;
    }

    // With a quarter to spare, a steady load renews the filter four times a day.
    private long NeededCapacity() => (Count / 4 * 5) + MinSpareIds;
}

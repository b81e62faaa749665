using System.Numerics;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>The ids that the entities of one partition have handled. Pure.</summary>
/// <remarks>
/// <para>The commit of a turn appends its id and reply to a <i>page</i>. Pages that expire at about the same time are
/// a <i>generation</i>. When one expires, the hashes of its ids move into a <i>chunk</i> for the rest of their day.
/// </para>
/// <para>The memory has all hashes but no reply, so a new id needs no read. It changes only after a commit, and so
/// knows exactly what is stored.</para>
/// </remarks>
internal sealed class IdLog(IdKeys keys)
{
    public static readonly TimeSpan DefaultWindow = TimeSpan.FromDays(1);
    public static readonly TimeSpan DefaultReplyWindow = TimeSpan.FromMinutes(10);

    private const long ChunkSeconds = 30 * 60;
    private const long MinGenerationSeconds = 16;
    private const long GenerationsPerWindow = 8;

    private readonly SortedList<long, Generation> _generations = [];
    private readonly List<IdChunk> _chunks = [];

    public IdKeys Keys => keys;

    /// <summary>Takes a stored page. They must come in the order of their keys.</summary>
    /// <exception cref="JobException">It is damaged.</exception>
    public void LoadPage(KeyValue stored)
    {
        if (!IdKeys.TryParse(stored.Key.ToStringUtf8(), out long until, out int number)
            || IdPage.Parse(stored.Value) is not { } ids)
        {
            throw Damaged(stored);
        }

        // An erasure that the former owner has committed may be about to change the page.
        GenerationOf(until).Add(number, stored.Value, ids);
        GenerationOf(until).ClosePage();
    }

    /// <summary>Later ids go to new pages, so that an erasure can change the existing ones.</summary>
    public void ClosePages()
    {
        foreach (Generation generation in _generations.Values)
        {
            generation.ClosePage();
        }
    }

    /// <summary>The same for a chunk.</summary>
    public void LoadChunk(KeyValue stored)
    {
        if (!IdKeys.TryParse(stored.Key.ToStringUtf8(), out long until, out int number)
            || stored.Value.Length % IdHash.Bytes != 0)
        {
            throw Damaged(stored);
        }

        _chunks.Add(new IdChunk(until, number, stored.Value));
    }

    /// <summary>Searches the ids that have replies, or had them until recently.</summary>
    /// <param name="at">When the repetition was sent. It still is one if it has waited beyond the window.</param>
    public KnownId? FindRecent(IdHash hash, DateTimeOffset at)
    {
        long seconds = at.ToUnixTimeSeconds();

        // Newest first, because an id whose call has failed may have run again.
        for (int index = _generations.Count - 1; index >= 0; index--)
        {
            if (!_generations.GetValueAtIndex(index).Ids.TryGetValue(hash, out Location found))
            {
                continue;
            }

            long until = _generations.GetKeyAtIndex(index);
            if (seconds < until)
            {
                return new KnownId(hash, until, found.Page);
            }

            if (found.OutlastsReply && seconds < ChunkEndOf(until))
            {
                return KnownId.WithoutReply;
            }
        }

        return null;
    }

    /// <inheritdoc cref="FindRecent" path="/param"/>
    public bool HasInChunks(IdHash hash, DateTimeOffset at)
    {
        long seconds = at.ToUnixTimeSeconds();
        return _chunks.Exists(chunk => seconds < chunk.Until && chunk.Contains(hash));
    }

    /// <summary>The generation of an id that is committed now.</summary>
    /// <param name="window">For how long the replies are kept.</param>
    public static long EndOf(TimeSpan window, DateTimeOffset now)
    {
        long seconds = (long)window.TotalSeconds + RememberedId.SlackSeconds;
        long step = Math.Max(MinGenerationSeconds, 1L << BitOperations.Log2((ulong)(seconds / GenerationsPerWindow)));
        return RoundUp(now.ToUnixTimeSeconds() + seconds, step);
    }

    /// <summary>Plans one put for the page, and one for each long reply.</summary>
    /// <param name="until">See <see cref="EndOf"/>.</param>
    public IdWrites Append(long until, IReadOnlyList<HandledId> ids)
    {
        (int number, ByteString open) = _generations.GetValueOrDefault(until)?.OpenPage ?? (0, ByteString.Empty);
        ByteString page = IdPage.Append(open, ids);
        List<RequestOp> puts = [Put(keys.Page(until, number), page)];
        foreach (HandledId id in ids.Where(id => IdPage.IsLong(id.Reply!)))
        {
            puts.Add(Put(keys.LongReply(until, id.Hash), id.Reply!));
        }

        return new IdWrites(puts, () => GenerationOf(until).Add(number, page, ids));
    }

    public bool HasExpired(DateTimeOffset now) => HasExpiredChunk(now) || HasExpiredGeneration(now);

    /// <summary>Plans the next step of the expiry, which writes at most one chunk.</summary>
    public IdWrites Expire(DateTimeOffset now)
    {
        long seconds = now.ToUnixTimeSeconds();
        if (HasExpiredChunk(now))
        {
            return new IdWrites([keys.DeleteChunks(seconds)], () => _chunks.RemoveAll(one => one.Until <= seconds));
        }

        long until = _generations.GetKeyAtIndex(0);
        Dictionary<IdHash, Location> ids = _generations.GetValueAtIndex(0).Ids;
        IdChunk open = OpenChunkOf(ChunkEndOf(until));
        int room = IdChunk.Capacity - open.Count;
        IdHash[] moved = [.. ids.Where(id => id.Value.OutlastsReply).Select(id => id.Key).Take(room)];
        IdChunk chunk = open.With(moved);

        // The pages stay until all their ids have moved. After a crash, some move twice, which does no harm.
        bool isLastStep = moved.Length < room;
        List<RequestOp> writes = isLastStep ? [.. keys.DeleteReplies(until)] : [];
        if (moved.Length > 0)
        {
            writes.Add(Put(keys.Chunk(chunk.Until, chunk.Number), chunk.Hashes));
        }

        return new IdWrites(writes, () =>
        {
            if (moved.Length > 0)
            {
                _chunks.Remove(open);
                _chunks.Add(chunk);
                Array.ForEach(moved, hash => ids.Remove(hash));
            }

            if (isLastStep)
            {
                _generations.Remove(until);
            }
        });
    }

    private static long RoundUp(long value, long step) => (value + step - 1) / step * step;

    private static long ChunkEndOf(long generation) =>
        RoundUp(generation + (long)(DefaultWindow - DefaultReplyWindow).TotalSeconds, ChunkSeconds);

    private static RequestOp Put(string key, ByteString value) => Op.Put(ByteString.CopyFromUtf8(key), value);

    private static JobException Damaged(KeyValue stored) =>
        new("AO-JOB-0303", $"The key {stored.Key.ToStringUtf8()} is damaged. Deleting it forgets the ids in it.");

    private bool HasExpiredChunk(DateTimeOffset now)
    {
        long seconds = now.ToUnixTimeSeconds();
        return _chunks.Count > 0 && _chunks[0].Until <= seconds;
    }

    private bool HasExpiredGeneration(DateTimeOffset now) =>
        _generations.Count > 0 && _generations.GetKeyAtIndex(0) <= now.ToUnixTimeSeconds();

    private IdChunk OpenChunkOf(long until)
    {
        IdChunk? last = _chunks.FindLast(chunk => chunk.Until == until);
        return last is { Count: < IdChunk.Capacity }
            ? last
            : new IdChunk(until, last is null ? 0 : last.Number + 1, ByteString.Empty);
    }

    private Generation GenerationOf(long until)
    {
        if (!_generations.TryGetValue(until, out Generation? generation))
        {
            _generations[until] = generation = new Generation();
        }

        return generation;
    }

    /// <summary>Packed, because the memory has one for each call of ten minutes.</summary>
    private readonly struct Location(int page, bool outlastsReply)
    {
        private readonly int _packed = outlastsReply ? ~page : page;

        public int Page => OutlastsReply ? ~_packed : _packed;

        public bool OutlastsReply => _packed < 0;
    }

    private sealed class Generation
    {
        public Dictionary<IdHash, Location> Ids { get; } = [];

        public (int Number, ByteString Bytes) OpenPage { get; private set; } = (0, ByteString.Empty);

        public void ClosePage()
        {
            if (!OpenPage.Bytes.IsEmpty)
            {
                OpenPage = (OpenPage.Number + 1, ByteString.Empty);
            }
        }

        public void Add(int number, ByteString page, IEnumerable<HandledId> ids)
        {
            OpenPage = page.Length < IdPage.FullBytes ? (number, page) : (number + 1, ByteString.Empty);
            foreach (HandledId id in ids)
            {
                Ids[id.Hash] = new Location(number, id.OutlastsReply);
            }
        }
    }
}

/// <summary>An id that was handled, and where its reply is stored.</summary>
/// <param name="Until">The end of its generation; 0 if the reply has expired.</param>
internal sealed record KnownId(IdHash Hash, long Until, int Page)
{
    public static KnownId WithoutReply { get; } = new(default, Until: 0, Page: 0);
}

/// <summary>A change of the <see cref="IdLog"/> that is not stored yet.</summary>
internal sealed record IdWrites(List<RequestOp> Operations, Action OnCommitted);

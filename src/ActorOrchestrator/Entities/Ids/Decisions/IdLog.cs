using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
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
/// <param name="onLoaded">Gets <see cref="MemoryBytes"/> after each key, and throws to end the loading.</param>
internal sealed class IdLog(IdKeys keys, Action<long>? onLoaded = null)
{
    private readonly SortedList<long, Generation> _generations = [];
    private readonly IdChunks _chunks = new();

    public IdKeys Keys => keys;

    /// <summary>What <see cref="Load"/> must get, in this order.</summary>
    public KeyRange[] Ranges => [keys.Pages, keys.Chunks, keys.Fingerprints];

    /// <summary>It is asked after each commit, and does not depend on the number of ids.</summary>
    public long MemoryBytes
    {
        get
        {
            long bytes = _chunks.MemoryBytes;
            for (int index = 0; index < _generations.Count; index++)
            {
                bytes += _generations.GetValueAtIndex(index).Size.Memory;
            }

            return bytes;
        }
    }

    /// <summary>What the present ids still take at a time, when some have moved into chunks or expired.</summary>
    public IdSize SizeAt(DateTimeOffset time)
    {
        long seconds = time.ToUnixTimeSeconds();
        long inChunks = _chunks.All.Where(chunk => seconds < chunk.Until).Sum(chunk => (long)chunk.Count);
        IdSize inPages = default;
        foreach ((long until, Generation generation) in _generations)
        {
            if (seconds < until)
            {
                inPages += generation.Size;
            }
            else if (seconds < IdRetention.ChunkEndOf(until))
            {
                inChunks += generation.Ids.Values.Count(id => id.OutlastsReply);
            }
        }

        return inPages + IdSize.InChunks(inChunks);
    }

    /// <summary>What the pages take that expire by a time.</summary>
    public IdSize SizeOfPagesUntil(DateTimeOffset time) => _generations
        .Where(generation => generation.Key <= time.ToUnixTimeSeconds())
        .Aggregate(default(IdSize), (sum, generation) => sum + generation.Value.Size);

    /// <summary>Takes a stored key. Those of a range must come in their order.</summary>
    /// <exception cref="JobException">It is damaged, or the host has no memory for it.</exception>
    public void Load(KeyValue stored)
    {
        string key = stored.Key.ToStringUtf8();
        bool isValid = IdKeys.TryParse(key, out long until, out int number) && keys.PartOf(key) switch
        {
            IdPart.Page => TryLoadPage(until, number, stored.Value),
            IdPart.Chunk => TryLoadChunk(until, number, stored.Value),
            _ => TryLoadFingerprints(until, number, stored.Value),
        };
        if (!isValid)
        {
            throw new JobException("AO-JOB-0303", $"The key {key} is damaged. Deleting it forgets the ids in it.");
        }

        onLoaded?.Invoke(MemoryBytes);
    }

    /// <summary>Later ids go to new pages, so that an erasure can change the existing ones.</summary>
    public void ClosePages()
    {
        foreach (Generation generation in _generations.Values)
        {
            generation.ClosePage();
        }
    }

    /// <summary>Searches the ids that have replies, or had them until recently.</summary>
    /// <param name="at">When the repetition was sent. It still is one if it has waited beyond the window.</param>
    public KnownId? FindRecent(IdHash hash, DateTimeOffset at)
    {
        long seconds = at.ToUnixTimeSeconds();

        // Newest first, because an id that has expired may have been used again.
        for (int index = _generations.Count - 1; index >= 0; index--)
        {
            if (!_generations.GetValueAtIndex(index).Ids.TryGetValue(hash, out Location found))
            {
                continue;
            }

            long until = _generations.GetKeyAtIndex(index);
            if (seconds < until)
            {
                return new KnownId(found.Fingerprint, new ReplyLocation(hash, until, found.Page));
            }

            if (found.OutlastsReply && seconds < IdRetention.ChunkEndOf(until))
            {
                return new KnownId(found.Fingerprint, Reply: null);
            }
        }

        return null;
    }

    /// <inheritdoc cref="FindRecent" path="/param"/>
    public KnownId? FindInChunks(IdHash hash, DateTimeOffset at) =>
        _chunks.Find(hash, at.ToUnixTimeSeconds()) is { } fingerprint ? new KnownId(fingerprint, Reply: null) : null;

    /// <summary>Plans one put for the page, and one for each long reply.</summary>
    /// <param name="until">See <see cref="IdRetention.GenerationAt"/>.</param>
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
            return new IdWrites([.. keys.DeleteChunks(seconds)], () => _chunks.RemoveUntil(seconds));
        }

        long until = _generations.GetKeyAtIndex(0);
        Dictionary<IdHash, Location> ids = _generations.GetValueAtIndex(0).Ids;
        IdChunk open = _chunks.OpenFor(IdRetention.ChunkEndOf(until));
        int room = IdChunk.Capacity - open.Count;
        IdHash[] moved = [.. ids.Where(id => id.Value.OutlastsReply).Select(id => id.Key).Take(room)];
        IdChunk chunk = open.With(moved.Select(hash => (hash, ids[hash].Fingerprint)));

        // The pages stay until all their ids have moved. After a crash, some move twice, which does no harm.
        bool isLastStep = moved.Length < room;
        List<RequestOp> writes = isLastStep ? [.. keys.DeleteReplies(until)] : [];
        if (moved.Length > 0)
        {
            writes.Add(Put(keys.Chunk(chunk.Until, chunk.Number), chunk.Hashes));
            writes.Add(Put(keys.FingerprintsOf(chunk.Until, chunk.Number), chunk.Fingerprints));
        }

        return new IdWrites(writes, () =>
        {
            if (moved.Length > 0)
            {
                _chunks.Replace(chunk, moved);
                Array.ForEach(moved, hash => ids.Remove(hash));
            }

            if (isLastStep)
            {
                _generations.Remove(until);
            }
        });
    }

    private static RequestOp Put(string key, ByteString value) => Op.Put(ByteString.CopyFromUtf8(key), value);

    private bool TryLoadPage(long until, int number, ByteString page)
    {
        if (IdPage.Parse(page) is not { } ids)
        {
            return false;
        }

        // An erasure that the former owner has committed may be about to change the page.
        GenerationOf(until).Add(number, page, ids);
        GenerationOf(until).ClosePage();
        return true;
    }

    private bool TryLoadChunk(long until, int number, ByteString hashes)
    {
        bool isValid = hashes.Length % IdHash.Bytes == 0;
        if (isValid)
        {
            _chunks.Load(new IdChunk(until, number, hashes));
        }

        return isValid;
    }

    // An owner of release 0.6.0 adds hashes to a chunk, and deletes it, without changing its fingerprints. They then
    // belong to other hashes, and are ignored.
    private bool TryLoadFingerprints(long until, int number, ByteString fingerprints)
    {
        if (_chunks.Get(until, number) is { } chunk && chunk.Count * Fingerprint.Bytes == fingerprints.Length)
        {
            _chunks.Load(chunk with { Fingerprints = fingerprints });
        }

        return fingerprints.Length % Fingerprint.Bytes == 0;
    }

    private bool HasExpiredChunk(DateTimeOffset now) =>
        _chunks.All.Count > 0 && _chunks.All[0].Until <= now.ToUnixTimeSeconds();

    private bool HasExpiredGeneration(DateTimeOffset now) =>
        _generations.Count > 0 && _generations.GetKeyAtIndex(0) <= now.ToUnixTimeSeconds();

    private Generation GenerationOf(long until)
    {
        if (!_generations.TryGetValue(until, out Generation? generation))
        {
            _generations[until] = generation = new Generation();
        }

        return generation;
    }

    /// <summary>The memory has one for each call of ten minutes.</summary>
    private readonly record struct Location(int Page, Fingerprint Fingerprint, bool OutlastsReply);

    private sealed class Generation
    {
        // An entry of the dictionary has 32 bytes, and a third of them are spare on average.
        private const int MemoryBytesPerId = 48;

        // Beside its reply: its header, and its share of the page's key.
        private const int StoredBytesPerId = 30;

        private long _storedBytes;

        public Dictionary<IdHash, Location> Ids { get; } = [];

        /// <summary>Without the long replies that an earlier owner has stored, because those are not loaded.</summary>
        public IdSize Size => new(_storedBytes, (long)Ids.Count * MemoryBytesPerId);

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
                Ids[id.Hash] = new Location(number, id.Fingerprint, id.OutlastsReply);
                _storedBytes += StoredBytesPerId + (id.Reply?.Length ?? 0);
            }
        }
    }
}

/// <summary>An id that was handled.</summary>
/// <param name="Fingerprint">Of the command that has used it.</param>
/// <param name="Reply">Null if it has expired.</param>
internal sealed record KnownId(Fingerprint Fingerprint, ReplyLocation? Reply);

/// <summary>Where the reply for an id is stored.</summary>
/// <param name="Until">The end of its generation.</param>
internal sealed record ReplyLocation(IdHash Hash, long Until, int Page);

/// <summary>A change of the <see cref="IdLog"/> that is not stored yet.</summary>
internal sealed record IdWrites(List<RequestOp> Operations, Action OnCommitted);

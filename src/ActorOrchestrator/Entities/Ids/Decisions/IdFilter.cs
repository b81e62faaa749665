using System.Runtime.CompilerServices;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>A Bloom filter over all chunks of a partition. Pure.</summary>
/// <remarks>Nearly every id is new, and a day has hundreds of chunks. With one read of memory, this shows for all but
/// about one new id in 300 that no chunk has it. All bits of an id are in one word for that.</remarks>
/// <param name="capacity">How many ids may be added at that rate of errors.</param>
internal sealed class IdFilter(long capacity)
{
    private const int IdsPerWord = 4;

    private readonly ulong[] _words = new ulong[(capacity / IdsPerWord) + 1];
    private long _added;

    public long Capacity => capacity;

    public long Bytes => _words.LongLength * sizeof(ulong);

    /// <summary>Ids cannot be removed, so a filter also fills while as many expire as are added.</summary>
    public bool IsFull => _added > capacity;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(IdHash hash)
    {
        _words[WordOf(hash)] |= BitsOf(hash);
        _added++;
    }

    // A process runs this for millions of ids right after its start, long before the JIT would optimize it.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddAll(ReadOnlySpan<byte> hashes)
    {
        for (; !hashes.IsEmpty; hashes = hashes[IdHash.Bytes..])
        {
            Add(IdHash.Read(hashes));
        }
    }

    public bool MayHave(IdHash hash)
    {
        ulong bits = BitsOf(hash);
        return (_words[WordOf(hash)] & bits) == bits;
    }

    // A shift uses the last six bits of its count. The word depends on the first bits of the hash, and not on these.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong BitsOf(IdHash hash)
    {
        int last = unchecked((int)hash.High);
        return (1UL << last) | (1UL << (last >> 6)) | (1UL << (last >> 12)) | (1UL << (last >> 18))
            | (1UL << hash.Low) | (1UL << (hash.Low >> 6));
    }

    // The words are in the order of the hashes, so a sorted chunk is added in one pass through memory.
    private long WordOf(IdHash hash) => (long)Math.BigMul(hash.High, (ulong)_words.LongLength, out _);
}

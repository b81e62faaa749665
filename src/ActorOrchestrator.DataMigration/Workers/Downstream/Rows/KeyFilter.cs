using System.Runtime.CompilerServices;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

/// <summary>A Bloom filter for the keys of one block. Every insert looks for its key first, and nearly always in vain.
/// </summary>
[InlineArray(Words)]
internal struct KeyFilter
{
    private const int Words = 16;

    private ulong _word;

    public void Add(string key)
    {
        (int word, ulong bits) = PlaceOf(key);
        this[word] |= bits;
    }

    public readonly bool MayContain(string key)
    {
        (int word, ulong bits) = PlaceOf(key);
        return (this[word] & bits) == bits;
    }

    // A shift uses the lowest six bits of its count.
    private static (int Word, ulong Bits) PlaceOf(string key)
    {
        int hash = StringComparer.Ordinal.GetHashCode(key);
        return ((hash >>> 24) % Words, 1UL << hash | 1UL << (hash >> 6) | 1UL << (hash >> 12) | 1UL << (hash >> 18));
    }
}

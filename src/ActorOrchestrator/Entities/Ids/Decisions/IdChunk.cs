using Google.Protobuf;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>Ids whose replies have expired: their hashes in ascending order, in memory as in the store. Pure.</summary>
/// <param name="Until">In Unix seconds.</param>
/// <param name="Number">Among the chunks with the same time.</param>
internal sealed record IdChunk(long Until, int Number, ByteString Hashes)
{
    // An array of this many hashes stays off the large object heap.
    public const int Capacity = 8_000;

    public int Count => Hashes.Length / IdHash.Bytes;

    public bool Contains(IdHash hash)
    {
        ReadOnlySpan<byte> hashes = Hashes.Span;
        int low = 0;
        int high = Count - 1;
        while (low <= high)
        {
            int middle = (low + high) / 2;
            int order = IdHash.Compare(IdHash.Read(hashes[(middle * IdHash.Bytes)..]), hash);
            if (order == 0)
            {
                return true;
            }

            (low, high) = order < 0 ? (middle + 1, high) : (low, middle - 1);
        }

        return false;
    }

    public IdChunk With(IEnumerable<IdHash> added)
    {
        IEnumerable<IdHash> own =
            Enumerable.Range(0, Count).Select(at => IdHash.Read(Hashes.Span[(at * IdHash.Bytes)..]));
        IdHash[] all = [.. own, .. added];
        Array.Sort(all, IdHash.Compare);
        byte[] bytes = new byte[all.Length * IdHash.Bytes];
        for (int at = 0; at < all.Length; at++)
        {
            all[at].Write(bytes.AsSpan(at * IdHash.Bytes));
        }

        return this with { Hashes = UnsafeByteOperations.UnsafeWrap(bytes) };
    }
}

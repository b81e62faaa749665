using Google.Protobuf;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>Ids whose replies have expired: their hashes in ascending order, in memory as in the store. Pure.</summary>
/// <param name="Until">In Unix seconds.</param>
/// <param name="Number">Among the chunks with the same time.</param>
internal sealed record IdChunk(long Until, int Number, ByteString Hashes)
{
    // An array of this many hashes stays off the large object heap.
    public const int Capacity = 8_000;

    /// <summary>In the order of the hashes. Empty if release 0.6.0 has written the chunk.</summary>
    public ByteString Fingerprints { get; init; } = ByteString.Empty;

    public int Count => Hashes.Length / IdHash.Bytes;

    /// <returns>Null if it lacks the id.</returns>
    public Fingerprint? Find(IdHash hash)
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
                return FingerprintAt(middle);
            }

            (low, high) = order < 0 ? (middle + 1, high) : (low, middle - 1);
        }

        return null;
    }

    public IdChunk With(IEnumerable<(IdHash Hash, Fingerprint Fingerprint)> added)
    {
        IEnumerable<(IdHash, Fingerprint)> own = Enumerable.Range(0, Count)
            .Select(at => (IdHash.Read(Hashes.Span[(at * IdHash.Bytes)..]), FingerprintAt(at)));
        (IdHash Hash, Fingerprint Fingerprint)[] all = [.. own, .. added];
        Array.Sort(all, (left, right) => IdHash.Compare(left.Hash, right.Hash));
        byte[] hashes = new byte[all.Length * IdHash.Bytes];
        byte[] fingerprints = new byte[all.Length * Fingerprint.Bytes];
        for (int at = 0; at < all.Length; at++)
        {
            all[at].Hash.Write(hashes.AsSpan(at * IdHash.Bytes));
            all[at].Fingerprint.Write(fingerprints.AsSpan(at * Fingerprint.Bytes));
        }

        return this with
        {
            Hashes = UnsafeByteOperations.UnsafeWrap(hashes),
            Fingerprints = UnsafeByteOperations.UnsafeWrap(fingerprints),
        };
    }

    private Fingerprint FingerprintAt(int index) =>
        Fingerprints.IsEmpty ? default : Fingerprint.Read(Fingerprints.Span[(index * Fingerprint.Bytes)..]);
}

using System.Buffers;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Cuts a range into the messages of <c>RangeStream</c>, which merged are the answer of <c>Range</c>.
/// </summary>
/// <remarks><para>Only the last chunk has the header, the count and <c>more</c>. The first has few keys, so that the
/// reader can begin at once; their number doubles until a chunk has half of its bytes.</para></remarks>
/// <param name="request">Checked by <see cref="RequestCheck.CheckStreamed"/>.</param>
/// <param name="header">Of the answer. Its revision is read, unless the request names one.</param>
/// <param name="maxBytes">Of the pairs of a chunk, unless it has only one.</param>
internal sealed class RangeChunks(RangeRequest request, ResponseHeader header, int maxBytes)
{
    private const int FirstKeys = 10;

    // What a pair takes in a message beside itself, at most.
    private const int PairOverhead = 6;

    private readonly long _revision = request.Revision > 0 ? request.Revision : header.Revision;
    private readonly long _limit = request.CountOnly ? 0 : request.Limit > 0 ? request.Limit : long.MaxValue;
    private KeyRange _rest = KeyRange.Of(request.Key, request.RangeEnd);
    private int _maxKeys = FirstKeys;
    private long _sent;

    /// <summary>Whether the last chunk was made.</summary>
    public bool IsDone { get; private set; }

    /// <summary>Makes the next chunk.</summary>
    /// <param name="view">The store now.</param>
    /// <exception cref="RefusedException">The revision is compacted, or in the future.</exception>
    public Reply Next(StoreView view)
    {
        if (_revision > header.Revision)
        {
            throw new RefusedException(EtcdErrorTexts.FutureRevision);
        }

        List<Record> records = [];
        long bytes = 0;
        Record? next = null;
        foreach (Record record in view.Scan(_rest, _revision))
        {
            long size = PairOverhead + record.Encoded.Length - (request.KeysOnly ? record.Value.Length : 0);
            if (records.Count == Math.Min(_maxKeys, _limit - _sent) || (records.Count > 0 && bytes + size > maxBytes))
            {
                next = record;
                break;
            }

            records.Add(record);
            bytes += size;
        }

        _sent += records.Count;
        IsDone = next is null || _sent == _limit;
        if (next is not null)
        {
            _rest = _rest with { From = next.KeySpan.ToArray() };
        }

        if (!IsDone)
        {
            _maxKeys *= bytes < maxBytes / 2 ? 2 : 1;
            return Chunk(header: null, new RangeResult(records, Count: 0, HasMore: false, request.KeysOnly));
        }

        long count = _sent + (next is null ? 0 : CountRest(view));
        return Chunk(header, new RangeResult(records, count, next is not null && !request.CountOnly, request.KeysOnly));
    }

    private static Reply Chunk(ResponseHeader? header, RangeResult result) =>
        new(new EncodedChunk(new EncodedRange(header, result)));

    private long CountRest(StoreView view) => view.Range(new RangeRequest
    {
        Key = UnsafeByteOperations.UnsafeWrap(_rest.From),
        RangeEnd = request.RangeEnd,
        Revision = _revision,
        CountOnly = true,
    }).Count;

    /// <summary>A <c>RangeStreamResponse</c>.</summary>
    private sealed class EncodedChunk(EncodedRange range) : IEncodedMessage
    {
        private const byte RangeTag = 0x0A;

        public int Size => 1 + CodedOutputStream.ComputeLengthSize(range.Size) + range.Size;

        public void WriteTo(IBufferWriter<byte> output)
        {
            var writer = new WireWriter(output);
            writer.WriteLength(RangeTag, range.Size);
            writer.Flush();
            range.WriteTo(output);
        }
    }
}

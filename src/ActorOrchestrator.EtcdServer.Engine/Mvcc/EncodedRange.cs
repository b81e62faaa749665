using System.Buffers;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>A <c>RangeResponse</c> that copies its pairs as they are stored.</summary>
internal sealed class EncodedRange : IPartedMessage
{
    private const byte HeaderTag = 0x0A, PairTag = 0x12, MoreTag = 0x18, CountTag = 0x20;

    private readonly ResponseHeader? _header;
    private readonly int _headerSize;
    private readonly RangeResult _result;

    /// <summary>Takes over what was found.</summary>
    public EncodedRange(ResponseHeader? header, RangeResult result)
    {
        (_header, _headerSize, _result) = (header, header?.CalculateSize() ?? 0, result);
        int size = header is null ? 0 : SizeOf(_headerSize);
        foreach (Record record in result.Records)
        {
            size = checked(size + SizeOf(LengthOf(record)));
        }

        size += result.HasMore ? 2 : 0;
        Size = size + (result.Count == 0 ? 0 : 1 + CodedOutputStream.ComputeInt64Size(result.Count));
    }

    /// <inheritdoc/>
    public int Size { get; }

    /// <inheritdoc/>
    public void WriteTo(IBufferWriter<byte> output) => WritePart(output, position: 0, int.MaxValue);

    /// <inheritdoc/>
    public int WritePart(IBufferWriter<byte> output, int position, int bytes)
    {
        var writer = new WireWriter(output);
        if (position == 0 && _header is not null)
        {
            writer.WriteLength(HeaderTag, _headerSize);
            writer.Write(_header);
        }

        for (; position < _result.Records.Count; position++)
        {
            if (bytes <= 0)
            {
                writer.Flush();
                return position;
            }

            Record record = _result.Records[position];
            int length = LengthOf(record);
            bytes -= length;
            writer.WriteLength(PairTag, length);
            if (_result.IsKeysOnly)
            {
                writer.Write(record.EncodedBeforeValue);
                writer.Write(record.EncodedAfterValue);
            }
            else
            {
                writer.Write(record.Encoded.Span);
            }
        }

        writer.WriteNumber(MoreTag, _result.HasMore ? 1 : 0);
        writer.WriteNumber(CountTag, _result.Count);
        writer.Flush();
        return 0;
    }

    private static int SizeOf(int length) => 1 + CodedOutputStream.ComputeLengthSize(length) + length;

    private int LengthOf(Record record) => _result.IsKeysOnly
        ? record.EncodedBeforeValue.Length + record.EncodedAfterValue.Length
        : record.Encoded.Length;
}

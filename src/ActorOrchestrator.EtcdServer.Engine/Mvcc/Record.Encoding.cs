using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <content>How records are written, and read from snapshots.</content>
internal sealed partial class Record
{
    /// <summary>Appends it to a snapshot: its place in the revision, its length, its encoding.</summary>
    public void WriteTo(IBufferWriter<byte> output)
    {
        var head = new Encoder(output.GetSpan(2 * Encoder.LongestNumber));
        head.WriteVarint((ulong)Sub);
        head.WriteVarint((ulong)_encoded.Length);
        output.Advance(head.Position);
        output.Write(_encoded);
    }

    /// <summary>Takes the next record out of a snapshot.</summary>
    /// <param name="input">Moves on behind the record.</param>
    /// <param name="record">Null if there is none.</param>
    /// <returns>False if the input does not hold a whole one yet; then it does not move.</returns>
    /// <exception cref="InvalidDataException">This is no record.</exception>
    public static bool TryRead(ref SequenceReader<byte> input, [NotNullWhen(true)] out Record? record)
    {
        record = null;
        SequenceReader<byte> ahead = input;
        if (!TryReadNumber(ref ahead, out int sub) || !TryReadNumber(ref ahead, out int length)
            || ahead.Remaining < length)
        {
            return false;
        }

        record = Parse(ahead.UnreadSequence.Slice(0, length), sub);
        ahead.Advance(length);
        input = ahead;
        return true;
    }

    /// <summary>Reads all records of an item of a snapshot.</summary>
    /// <exception cref="InvalidDataException">It holds something else.</exception>
    public static List<Record> ReadAll(ReadOnlySpan<byte> block)
    {
        var input = new SequenceReader<byte>(new ReadOnlySequence<byte>(block.ToArray()));
        List<Record> records = [];
        while (TryRead(ref input, out Record? record))
        {
            records.Add(record);
        }

        return records;
    }

    private static bool TryReadNumber(ref SequenceReader<byte> input, out int number)
    {
        number = 0;
        for (int shift = 0; shift < 35; shift += 7)
        {
            if (!input.TryRead(out byte next))
            {
                return false;
            }

            number |= (next & 0x7F) << shift;
            if (next <= 0x7F)
            {
                return number >= 0 ? true : throw NoRecord();
            }
        }

        throw NoRecord();
    }

    private static Record Parse(ReadOnlySequence<byte> encoded, int sub)
    {
        KeyValue pair;
        try
        {
            pair = KeyValue.Parser.ParseFrom(encoded);
        }
        catch (InvalidProtocolBufferException)
        {
            throw NoRecord();
        }

        return pair.Version == 0
            ? Tombstone(pair.Key.Span, pair.ModRevision, sub)
            : Put(
                pair.Key.Span, pair.Value.Span, pair.ModRevision, sub, pair.CreateRevision, pair.Version, pair.Lease);
    }

    private static InvalidDataException NoRecord() => new("This is not a store record.");

    /// <summary>Writes <c>mvccpb.KeyValue</c>. What is zero or empty is left out, as protobuf does.</summary>
    private ref struct Encoder(Span<byte> output)
    {
        /// <summary>Bytes of the longest number.</summary>
        public const int LongestNumber = 10;

        private readonly Span<byte> _output = output;

        /// <summary>How many bytes were written.</summary>
        public int Position { get; private set; }

        public static int SizeOf(ReadOnlySpan<byte> bytes) => bytes.IsEmpty
            ? 0
            : 1 + CodedOutputStream.ComputeLengthSize(bytes.Length) + bytes.Length;

        public static int SizeOf(long number) => number == 0 ? 0 : 1 + CodedOutputStream.ComputeInt64Size(number);

        /// <returns>Where the bytes begin.</returns>
        public int Write(byte tag, ReadOnlySpan<byte> bytes)
        {
            if (!bytes.IsEmpty)
            {
                _output[Position++] = tag;
                WriteVarint((ulong)bytes.Length);
                bytes.CopyTo(_output[Position..]);
                Position += bytes.Length;
            }

            return Position - bytes.Length;
        }

        public void Write(byte tag, long number)
        {
            if (number != 0)
            {
                _output[Position++] = tag;
                WriteVarint((ulong)number);
            }
        }

        public void WriteVarint(ulong number)
        {
            for (; number > 0x7F; number >>= 7)
            {
                _output[Position++] = (byte)(number | 0x80);
            }

            _output[Position++] = (byte)number;
        }
    }
}

using System.Buffers;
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

    /// <summary>Reads all records of an item of a snapshot.</summary>
    /// <exception cref="InvalidDataException">It holds something else.</exception>
    public static List<Record> ReadAll(ReadOnlySpan<byte> block)
    {
        List<Record> records = [];
        while (!block.IsEmpty)
        {
            int sub = ReadNumber(ref block) is >= 0 and <= int.MaxValue and var place ? (int)place : throw NoRecord();
            records.Add(Parse(ReadBytes(ref block), sub));
        }

        return records;
    }

    // By hand: the generated parser would copy key and value once more, which is most of what a start does.
    private static Record Parse(ReadOnlySpan<byte> encoded, int sub)
    {
        ReadOnlySpan<byte> key = Skips(ref encoded, KeyTag) ? ReadBytes(ref encoded) : default;
        long created = Skips(ref encoded, CreatedTag) ? ReadNumber(ref encoded) : 0;
        long main = Skips(ref encoded, ModifiedTag) ? ReadNumber(ref encoded) : 0;
        long version = Skips(ref encoded, VersionTag) ? ReadNumber(ref encoded) : 0;
        ReadOnlySpan<byte> value = Skips(ref encoded, ValueTag) ? ReadBytes(ref encoded) : default;
        long lease = Skips(ref encoded, LeaseTag) ? ReadNumber(ref encoded) : 0;
        if (!encoded.IsEmpty)
        {
            throw NoRecord();
        }

        return version == 0 ? Tombstone(key, main, sub) : Put(key, value, main, sub, created, version, lease);
    }

    private static bool Skips(scoped ref ReadOnlySpan<byte> input, byte tag)
    {
        bool isThere = !input.IsEmpty && input[0] == tag;
        input = isThere ? input[1..] : input;
        return isThere;
    }

    private static ReadOnlySpan<byte> ReadBytes(scoped ref ReadOnlySpan<byte> input)
    {
        long length = ReadNumber(ref input);
        if (length < 0 || length > input.Length)
        {
            throw NoRecord();
        }

        ReadOnlySpan<byte> bytes = input[..(int)length];
        input = input[(int)length..];
        return bytes;
    }

    private static long ReadNumber(scoped ref ReadOnlySpan<byte> input)
    {
        long number = 0;
        for (int i = 0; i < Math.Min(input.Length, Encoder.LongestNumber); i++)
        {
            number |= (long)(input[i] & 0x7F) << (7 * i);
            if (input[i] <= 0x7F)
            {
                input = input[(i + 1)..];
                return number;
            }
        }

        throw NoRecord();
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

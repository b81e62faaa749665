using System.Runtime.InteropServices;
using System.Text;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

/// <summary>A row as bytes, which can be moved without decoding. This form never outlives the process.</summary>
/// <param name="Key">See <see cref="RowKey"/>.</param>
/// <param name="Bytes">Empty for a deleted row.</param>
internal readonly record struct PackedRow(string Key, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>Of the objects and the tree node that hold a row in memory.</summary>
    private const int OverheadBytes = 112;

    public long MemoryBytes => OverheadBytes + (Key.Length * sizeof(char)) + Bytes.Length;

    public static PackedRow Of(string key, DownstreamRow row)
    {
        LogPosition at = row.Position;
        ReadOnlySpan<string> place =
            [row.Origin.Source, row.Origin.Table.Schema, row.Origin.Table.Table, at.File ?? ""];
        ReadOnlySpan<long> numbers = [at.Offset, at.Transaction, at.Step, row.Values.Length];
        int size = SizeOf(place) + SizeOf(row.Values.AsSpan());
        foreach (long number in numbers)
        {
            size += Varint.SizeOf(number);
        }

        byte[] bytes = new byte[size];
        Span<byte> rest = bytes;
        Write(ref rest, place);
        foreach (long number in numbers)
        {
            Varint.Write(ref rest, number);
        }

        Write(ref rest, row.Values.AsSpan());
        return new PackedRow(key, bytes);
    }

    public DownstreamRow Unpack()
    {
        ReadOnlySpan<byte> rest = Bytes.Span;
        var origin = new RowOrigin(Text(ref rest), new TableName(Text(ref rest), Text(ref rest)));
        var position = new LogPosition(Text(ref rest), Varint.Read(ref rest))
        {
            Transaction = Varint.Read(ref rest),
            Step = Varint.Read(ref rest),
        };
        string[] values = new string[Varint.Read(ref rest)];
        for (int i = 0; i < values.Length; i++)
        {
            values[i] = Text(ref rest);
        }

        return new DownstreamRow(ImmutableCollectionsMarshal.AsImmutableArray(values), origin, position);
    }

    private static string Text(ref ReadOnlySpan<byte> rest) => Encoding.UTF8.GetString(Varint.ReadCounted(ref rest));

    private static int SizeOf(ReadOnlySpan<string> texts)
    {
        int size = 0;
        foreach (string text in texts)
        {
            int length = Encoding.UTF8.GetByteCount(text);
            size += Varint.SizeOf(length) + length;
        }

        return size;
    }

    private static void Write(ref Span<byte> rest, scoped ReadOnlySpan<string> texts)
    {
        foreach (string text in texts)
        {
            Varint.Write(ref rest, Encoding.UTF8.GetByteCount(text));
            rest = rest[Encoding.UTF8.GetBytes(text, rest)..];
        }
    }
}

using System.Text;

namespace ActorOrchestrator.MySql.Wire;

/// <summary>Queries whose values come as text.</summary>
internal static class TextQuery
{
    private const byte Query = 3;
    private const byte Null = 0xfb;

    public static bool IsEnd(byte[] packet) => packet is [0xfe, ..] and { Length: < 9 };

    /// <summary>Runs a statement with a small result.</summary>
    public static async Task<List<string?[]>> QueryAsync(
        this PacketChannel channel, string sql, CancellationToken cancellation)
    {
        List<string?[]> rows = [];
        long total = 0;
        await channel.ScanAsync(sql, Limits.AnswerBytesMax, Keep, cancellation).ConfigureAwait(false);
        return rows;

        void Keep(ReadOnlyMemory<byte>?[] row)
        {
            total += row.Sum(value => 1L + value.GetValueOrDefault().Length);
            rows.Add(total <= Limits.AnswerBytesMax
                ? [.. row.Select(value => value is { } bytes ? Encoding.UTF8.GetString(bytes.Span) : null)]
                : throw BinlogException.TooLarge("An answer", total, Limits.AnswerBytesMax));
        }
    }

    /// <summary>Runs a query, and hands over its rows one by one, in an array that is reused.</summary>
    public static async Task ScanAsync(
        this PacketChannel channel, string sql, int rowBytesMax, Action<ReadOnlyMemory<byte>?[]> take,
        CancellationToken cancellation)
    {
        await channel.CommandAsync([Query, .. Encoding.UTF8.GetBytes(sql)], cancellation).ConfigureAwait(false);
        byte[] packet = await channel.ReadAsync(rowBytesMax, cancellation).ConfigureAwait(false);
        var row = new ReadOnlyMemory<byte>?[new ByteReader(packet).PackedUpTo(Limits.ColumnsMax)];

        // One end packet follows the definitions of the columns, another the rows.
        for (int ends = 0; row.Length > 0 && ends < 2;)
        {
            packet = await channel.ReadAsync(rowBytesMax, cancellation).ConfigureAwait(false);
            if (IsEnd(packet))
            {
                ends++;
            }
            else if (ends == 1)
            {
                Fill(new(packet), row);
                take(row);
            }
        }
    }

    private static void Fill(ByteReader reader, ReadOnlyMemory<byte>?[] row)
    {
        for (int index = 0; index < row.Length; index++)
        {
            if (reader.Peek() == Null)
            {
                reader.Byte();
                row[index] = null;
            }
            else
            {
                row[index] = reader.PackedBytes();
            }
        }
    }
}

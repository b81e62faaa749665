using System.Text;

namespace ActorOrchestrator.MySql.Wire;

/// <summary>The few small queries that come before a dump.</summary>
internal static class TextQuery
{
    private const byte Query = 3;
    private const byte Null = 0xfb;

    public static bool IsEnd(byte[] packet) => packet is [0xfe, ..] and { Length: < 9 };

    public static async Task<List<string?[]>> QueryAsync(
        this PacketChannel channel, string sql, CancellationToken cancellation)
    {
        await channel.CommandAsync([Query, .. Encoding.UTF8.GetBytes(sql)], cancellation).ConfigureAwait(false);
        int left = Limits.AnswerBytesMax;
        byte[] packet = await channel.ReadAsync(left, cancellation).ConfigureAwait(false);
        int columns = new ByteReader(packet).PackedUpTo(Limits.ColumnsMax);
        List<string?[]> rows = [];

        // One end packet follows the definitions of the columns, another the rows.
        for (int ends = 0; columns > 0 && ends < 2; left -= packet.Length)
        {
            packet = await channel.ReadAsync(left, cancellation).ConfigureAwait(false);
            if (IsEnd(packet))
            {
                ends++;
            }
            else if (ends == 1)
            {
                rows.Add(Row(new(packet), columns));
            }
        }

        return rows;
    }

    private static string?[] Row(ByteReader reader, int columns)
    {
        string?[] row = new string?[columns];
        for (int index = 0; index < columns; index++)
        {
            if (reader.Peek() == Null)
            {
                reader.Byte();
            }
            else
            {
                row[index] = reader.Text(reader.Packed());
            }
        }

        return row;
    }
}

using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Tests.Support;
using Xunit.Abstractions;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: a large transaction streams. Method: read one, a million rows with AO_LONG; print the rate.</summary>
public sealed class VolumeContract(BinlogServer fixture, ITestOutputHelper output) : BinlogRig(fixture)
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_large_transaction_arrives_in_small_events(bool isCompressed)
    {
        long count = TestRun.IsLong ? 1 << 20 : 1 << 14;
        await RunAsync($"""
            CREATE TABLE a (id BIGINT, n INT, name VARCHAR(40), price DECIMAL(12,2), made DATETIME(3));
            SET GLOBAL {Compression} = {isCompressed}
            """);
        BinlogCheckpoint start = await EndAsync();
        await RunAsync($"""
            INSERT a SELECT x.n * 16384 + y.n * 256 + z.n, y.n, CONCAT('customer number ', z.n), z.n * 1.25, NOW(3)
            FROM {Numbers} x, {Numbers} y, {Numbers} z WHERE x.n < {count >> 14} AND y.n < 64; FLUSH BINARY LOGS
            """);
        await using BinlogClient client = await BinlogClient.ConnectAsync(Options(), start);
        (long sum, long began, long bytes) = (0, Environment.TickCount64, GC.GetTotalAllocatedBytes());
        TimeSpan used = Environment.CpuUsage.TotalTime;

        await foreach (BinlogEvent next in client.ReadAllAsync(Patience))
        {
            sum += next is RowsEvent rows ? Decode(rows) : 0;
        }

        Assert.Equal(count * (count - 1) / 2, sum);
        output.WriteLine($"{count * 1000 / Math.Max(1, Environment.TickCount64 - began)} rows/s, "
            + $"{count / (Environment.CpuUsage.TotalTime - used).TotalSeconds:f0} a second of processor time, "
            + $"{(GC.GetTotalAllocatedBytes() - bytes) / count} bytes allocated a row");
    }

    private static long Decode(RowsEvent rows)
    {
        Assert.InRange(rows.SizeBytes, 1, 10_000);
        long sum = 0;
        for (RowReader reader = rows.Read(); reader.MoveNext();)
        {
            sum += reader.After[0].GetInt64();
            foreach (BinlogValue value in reader.After)
            {
                Assert.True(value.GetString().Length > 0);
            }
        }

        return sum;
    }
}

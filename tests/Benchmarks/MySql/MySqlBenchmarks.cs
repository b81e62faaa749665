using System.Globalization;
using ActorOrchestrator.DataMigration;
using Benchmarks.Core;

namespace Benchmarks.MySql;

/// <summary>A migration between two MariaDB servers, beside MariaDB's own tools in the same run.</summary>
/// <remarks>AO_SCALE multiplies all numbers of rows: 0.01 shows quickly that the rows run.</remarks>
internal static class MySqlBenchmarks
{
    private const int Repetitions = 3;

    private static readonly Row[] Rows =
    [
        new("decode", "read a binlog and decode every value; peer: mariadb-binlog -v", _ => DecodeAsync()),
        new("apply", "a subtask applies a binlog; peer: MariaDB's replica, one thread", _ => ApplyAsync()),
        new("copy", "a subtask copies a table; peer: mariadb-dump | mariadb", _ => CopyAsync()),
        new("verify", "compare a table; peer: pt-table-checksum. Runs only if named", _ => VerifyAsync()),
        new("memory", "peak working set of this process; runs only if named, best alone", _ => MemoryAsync()),
    ];

    /// <summary>Runs the rows that are named; all but verify and memory if none is.</summary>
    public static Task<int> RunAsync(string[] names) =>
        RowTable.RunAsync(Rows, names is [] ? ["decode", "apply", "copy"] : names, async () =>
        {
            await using ServerPair pair = await ServerPair.StartAsync();
            return $"{await pair.Source.ScalarAsync("SELECT VERSION()")} without fsync";
        });

    private static int Scaled(int rows) => 1000 * (int)Math.Ceiling(rows / 1000.0 * double.Parse(
        Environment.GetEnvironmentVariable("AO_SCALE") ?? "1", CultureInfo.InvariantCulture));

    private static async IAsyncEnumerable<Figure> DecodeAsync()
    {
        int rows = Scaled(500_000);
        await using ServerPair pair = await ServerPair.StartAsync();
        await pair.InsertAsync(0, rows, 1000);
        double[] rates = await MediansAsync(
            () => Rounds.RateAsync(rows, () => Ours.DecodeAsync(pair, rows)),
            () => Rounds.RateAsync(rows, () => Peers.DecodeAsync(pair)));
        yield return new Figure($"{rows:N0} rows of 6 columns", rates[0], "rows/s") { Peer = rates[1] }
            .AtLeast(300_000);
    }

    private static async IAsyncEnumerable<Figure> ApplyAsync()
    {
        foreach (int size in new[] { 10, 1000 })
        {
            int inserts = Scaled(100_000);
            await using ServerPair pair = await ServerPair.StartAsync();
            await pair.InsertAsync(0, inserts, size);
            int rows = inserts + await pair.ChangeAsync(inserts, size);
            double[] rates = await MediansAsync(
                () => pair.RateAsync(rows, () => Ours.MoveAsync(pair, TaskMode.Incremental, rows, 1)),
                () => pair.RateAsync(rows, () => Ours.MoveAsync(pair, TaskMode.Incremental, rows, 4)),
                () => pair.RateAsync(rows, () => Peers.ReplicateAsync(pair)));
            string what = $"transactions of {size:N0} rows";
            yield return new Figure($"{what}, 1 connection", rates[0], "rows/s") { Peer = rates[2] }
                .AtLeast(Math.Max(20_000, rates[2] / 2));
            yield return new Figure($"{what}, 4 connections", rates[1], "rows/s") { Peer = rates[2] }
                .AtLeast(Math.Max(20_000, rates[2]));
        }
    }

    private static async IAsyncEnumerable<Figure> CopyAsync()
    {
        int rows = Scaled(500_000);
        await using ServerPair pair = await ServerPair.StartAsync();
        await pair.InsertAsync(0, rows, 1000);
        double[] rates = await MediansAsync(
            () => pair.RateAsync(rows, () => Ours.MoveAsync(pair, TaskMode.Full, rows, 4)),
            () => pair.RateAsync(rows, () => Peers.CopyAsync(pair)));
        yield return new Figure($"{rows:N0} rows, 4 connections", rates[0], "rows/s") { Peer = rates[1] }
            .AtLeast(rates[1]);
    }

    private static async IAsyncEnumerable<Figure> VerifyAsync()
    {
        const int Changed = 1000;
        int rows = Scaled(1_000_000);
        await using ServerPair pair = await ServerPair.StartAsync();
        await pair.InsertAsync(0, rows, 1000);
        await pair.RateAsync(rows, () => Peers.ReplicateAsync(pair));
        double[] rates = await MediansAsync(
            () => Rounds.RateAsync(rows, () => Ours.VerifyAsync(pair, rows)),
            () => Rounds.RateAsync(rows, () => Peers.VerifyAsync(pair)));
        yield return new Figure($"{rows:N0} rows", rates[0], "rows/s") { Peer = rates[1] }.AtLeast(rates[1]);

        (double memory, double outage) = await CostsAsync(rows);
        yield return new Figure($"memory, {rows:N0} rows", memory, "MB");
        yield return new Figure($"{Changed:N0} changes among them", outage, "ms");
        await pair.InsertAsync(rows, 9 * rows, 1000);
        (double Memory, double Outage) large = await CostsAsync(10 * rows);
        yield return new Figure($"memory, {10 * rows:N0} rows", large.Memory, "MB").AtMost(memory * 1.5);
        yield return new Figure($"{Changed:N0} changes among them", large.Outage, "ms").AtMost(outage * 2);

        async Task<(double, double)> CostsAsync(int size)
        {
            await Peers.AwaitReplicaAsync(pair);
            double peak = await PeakAsync(() => Ours.VerifyAsync(pair, size));
            return (peak, (await MediansAsync(() => Ours.VerifyChangesAsync(pair, Changed, size)))[0]);
        }
    }

    private static async IAsyncEnumerable<Figure> MemoryAsync()
    {
        int rows = Scaled(1_000_000);
        await using ServerPair pair = await ServerPair.StartAsync();
        await pair.InsertAsync(0, rows, rows);
        double small = await PeakAsync(pair, TaskMode.Full, rows);
        yield return new Figure($"copy of {rows:N0} rows", small, "MB");
        double transaction = await PeakAsync(pair, TaskMode.Incremental, rows);
        yield return new Figure($"transaction of {rows:N0} rows", transaction, "MB");

        await pair.InsertAsync(rows, 9 * rows, 1000);
        yield return new Figure($"copy of {10 * rows:N0} rows", await PeakAsync(pair, TaskMode.Full, 10 * rows), "MB")
            .AtMost(small * 1.5);
    }

    private static Task<double> PeakAsync(ServerPair pair, TaskMode mode, int rows) =>
        PeakAsync(() => pair.RateAsync(rows, () => Ours.MoveAsync(pair, mode, rows, 4)));

    private static async Task<double> PeakAsync(Func<Task> work)
    {
        GC.Collect(2, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        Task moving = work();
        long peak = 0;
        while (await Task.WhenAny(moving, Task.Delay(20)) != moving)
        {
            peak = Math.Max(peak, Environment.WorkingSet);
        }

        await moving;
        return peak / 1e6;
    }

    /// <summary>The sides take turns. A round takes seconds, so there are few, and none only to warm up.</summary>
    private static async Task<double[]> MediansAsync(params Func<Task<double>>[] sides)
    {
        List<double>[] figures = [.. sides.Select(_ => new List<double>())];
        for (int turn = 0; turn < Repetitions * sides.Length; turn++)
        {
            figures[turn % sides.Length].Add(await sides[turn % sides.Length]());
        }

        return [.. figures.Select(Figure.Median)];
    }
}

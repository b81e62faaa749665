using System.Globalization;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using Benchmarks.Core;

namespace Benchmarks.MySql;

/// <summary>A migration between two servers, beside their own tools in the same run.</summary>
/// <remarks>AO_SCALE multiplies all numbers of rows: 0.01 shows quickly that the rows run.</remarks>
internal static class MySqlBenchmarks
{
    private const int Repetitions = 5;

    private static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(2);

    private static readonly Row[] Rows =
    [
        new("decode", "read a binlog and decode every value; peer: mariadb-binlog -v", _ => DecodeAsync()),
        new("apply", "a subtask applies a binlog; peer: MariaDB's replica, one thread", _ => ApplyAsync()),
        new("apply-mysql", "the same between MySQL servers; peer: MySQL's replica", _ => ApplyToMySqlAsync()),
        new("oltp", "sysbench's oltp_write_only, which must be installed; peer: MariaDB's replica", _ => OltpAsync()),
        new("scattered", "updates of scattered keys in sysbench's tables; the same peer", _ => ScatteredAsync()),
        new("merge", "a task merges three shards; peer: MariaDB's multi-source replication", _ => MergeAsync()),
        new("copy", "a subtask copies a table; peer: mariadb-dump | mariadb", _ => CopyAsync()),
        new("large", "growth of the working set for one row; peer: its size", _ => LargeRowAsync()),
        new("verify", "compare a table; peer: pt-table-checksum. Runs only if named", _ => VerifyAsync()),
        new("memory", "peak working set of this process; runs only if named, best alone", _ => MemoryAsync()),
    ];

    /// <summary>Runs the rows that are named; all but verify and memory if none is.</summary>
    public static Task<int> RunAsync(string[] names) =>
        RowTable.RunAsync(Rows, names is [] ? [.. Rows[..^2].Select(row => row.Name)] : names, async () =>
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
        foreach (int size in new[] { 1000, 10 })
        {
            await using ServerPair pair = await ServerPair.StartAsync();
            using var distant = new DistantPort(pair.Target.Port, RoundTrip);
            int rows = await WriteLogAsync(pair, size);
            double[] rates = await MediansAsync(
                () => pair.RateAsync(rows, () => Peers.ReplicateAsync(pair)),
                () => pair.CheckedAsync(() => Ours.MoveAsync(pair, TaskMode.Incremental, rows, connections: 1)),
                () => pair.CheckedAsync(() => Ours.MoveAsync(pair, TaskMode.Incremental, rows)),
                () => pair.CheckedAsync(() => Ours.MoveAsync(pair, TaskMode.Incremental, rows, through: distant)));
            string what = $"transactions of {size:N0} rows";
            yield return Beside($"{what}, 1 connection", rates[1], rates[0], ratio: 0.5);
            yield return Beside(what, rates[2], rates[0], ratio: 1);
            yield return Beside($"{what}, target 2 ms away", rates[3], rates[0], ratio: 1);
        }
    }

    private static async IAsyncEnumerable<Figure> ApplyToMySqlAsync()
    {
        await using ServerPair pair = await ServerPair.StartAsync(ServerKind.MySql);
        int rows = await WriteLogAsync(pair, 1000);
        double[] rates = await MediansAsync(
            () => pair.RateAsync(rows, () => Peers.ReplicateAsync(pair)),
            () => WithAsync("OFF"),
            () => WithAsync("ON"));
        yield return Beside("transactions of 1,000 rows", rates[1], rates[0], ratio: 0.75);
        yield return Beside("the same with local_infile", rates[2], rates[0], ratio: 0.75);

        async Task<double> WithAsync(string localInfile)
        {
            await pair.Target.ExecuteAsync($"SET GLOBAL local_infile={localInfile}");
            return await pair.CheckedAsync(() => Ours.MoveAsync(pair, TaskMode.Incremental, rows));
        }
    }

    private static async IAsyncEnumerable<Figure> OltpAsync()
    {
        foreach ((int tables, double ratio) in new[] { (4, 3), (100, 2.5) })
        {
            await using ServerPair pair = await ServerPair.StartAsync();
            using var distant = new DistantPort(pair.Target.Port, RoundTrip);
            Sysbench sysbench = await Sysbench.PrepareAsync(pair, tables, Scaled(200_000) / tables);
            int rows = await sysbench.RunAsync(Scaled(60_000));
            double[] rates = await MediansAsync(
                () => pair.RateAsync(rows, () => Peers.ReplicateAsync(pair)),
                () => pair.CheckedAsync(() => Ours.MoveAsync(pair, TaskMode.Incremental, rows, through: distant)));
            yield return Beside($"{tables} tables, target 2 ms away", rates[1], rates[0], ratio);
        }
    }

    private static async IAsyncEnumerable<Figure> ScatteredAsync()
    {
        foreach (bool isRandom in new[] { false, true })
        {
            await using ServerPair pair = await ServerPair.StartAsync();
            Sysbench sysbench = await Sysbench.PrepareAsync(pair, tables: 4, Scaled(50_000));
            int rows = await sysbench.UpdateScatteredAsync(isRandom);
            double[] rates = await MediansAsync(
                () => pair.RateAsync(rows, () => Peers.ReplicateAsync(pair)),
                () => pair.CheckedAsync(() => Ours.MoveAsync(pair, TaskMode.Incremental, rows)));
            string keys = isRandom ? "random" : "evenly spaced";
            yield return Beside($"transactions of 1,000 {keys} keys", rates[1], rates[0], ratio: 1);
        }
    }

    private static async IAsyncEnumerable<Figure> MergeAsync()
    {
        await using ShardMerge merge = await ShardMerge.StartAsync(shards: 3, rowsOfEach: Scaled(200_000));
        List<(MergeCost Peer, MergeCost Ours)> rounds = [];
        while (rounds.Count < Repetitions)
        {
            rounds.Add((await merge.ReplicateAsync(), await merge.MigrateAsync()));
        }

        yield return Median("3 shards, transactions of 1,000 rows", "rows/s", cost => cost.Rate);
        yield return Median("CPU time for each row", "µs", cost => cost.Own + cost.Target + cost.Shards);
        yield return Median("of that, in the target", "µs", cost => cost.Target);
        yield return Median("in this process, which also polls the target", "µs", cost => cost.Own);

        Figure Median(string what, string unit, Func<MergeCost, double> of) =>
            new(what, Figure.Median(rounds.Select(round => of(round.Ours))), unit)
            {
                Peer = Figure.Median(rounds.Select(round => of(round.Peer))),
            };
    }

    private static async IAsyncEnumerable<Figure> LargeRowAsync()
    {
        int bytes = Scaled(100_000_000);
        await using ServerPair pair = await ServerPair.StartAsync();
        await pair.Source.ExecuteAsync("CREATE TABLE shop.files (id INT PRIMARY KEY, content LONGBLOB);"
            + $"INSERT shop.files VALUES (1, REPEAT(RANDOM_BYTES(1000), {bytes / 1000}))");
        foreach ((TaskMode mode, string what) in new[] { (TaskMode.Incremental, "log"), (TaskMode.Full, "copy") })
        {
            double idle = await PeakAsync(() => Task.Delay(200));
            double growth = await PeakAsync(pair, mode, 1) - idle;
            yield return new Figure($"a row of {bytes / 1e6:N0} MB in the {what}", growth, "MB") { Peer = bytes / 1e6 }
                .AtMost(4 * (bytes / 1e6));
        }
    }

    /// <returns>How many changes it has.</returns>
    private static async Task<int> WriteLogAsync(ServerPair pair, int transactionRows)
    {
        int inserts = Scaled(200_000);
        await pair.InsertAsync(0, inserts, transactionRows);
        return inserts + await pair.ChangeAsync(inserts, transactionRows);
    }

    private static Figure Beside(string what, double rate, double peer, double ratio) =>
        new Figure(what, rate, "rows/s") { Peer = peer }.AtLeast(peer * ratio);

    private static async IAsyncEnumerable<Figure> CopyAsync()
    {
        int rows = Scaled(500_000);
        await using ServerPair pair = await ServerPair.StartAsync();
        await pair.InsertAsync(0, rows, 1000);
        double[] rates = await MediansAsync(
            () => pair.CheckedAsync(() => Ours.MoveAsync(pair, TaskMode.Full, rows)),
            () => pair.RateAsync(rows, () => Peers.CopyAsync(pair)));
        yield return Beside($"{rows:N0} rows", rates[0], rates[1], ratio: 1.6);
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
        double backlog = await PeakAsync(pair, TaskMode.Incremental, 10 * rows);
        yield return new Figure($"log of {10 * rows:N0} rows", backlog, "MB").AtMost(transaction * 1.5);
    }

    private static Task<double> PeakAsync(ServerPair pair, TaskMode mode, int rows) =>
        PeakAsync(() => pair.CheckedAsync(() => Ours.MoveAsync(pair, mode, rows)));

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

using System.Globalization;
using System.Text;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.Etcd;
using Benchmarks.Core;

namespace Benchmarks.Migration;

/// <summary>How fast a subtask moves the rows of an event log.</summary>
internal static class EventLogRow
{
    private const int Rows = 100_000;
    private const int Tables = 4;
    private const int Most = 5;

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        MemoryFiles log = Log(new Random(seed));
        double[] memory = await Rounds.MediansAsync(Most, () => MoveAsync(log, new TargetDatabase("memory")))
            .ConfigureAwait(false);
        yield return new Figure("into memory", memory[0], "rows/s").AtLeast(50_000);
        yield return new Figure("into memory, by processor time", memory[1], "rows/s");

        // On a real disk: a downstream in files has to wait for it.
        string folder = Path.Combine(AppContext.BaseDirectory, $"data-{Path.GetRandomFileName()}");
        double[] files = await Rounds.MediansAsync(Most, async () =>
        {
            try
            {
                return await MoveAsync(log, new TargetDatabase("files", folder)).ConfigureAwait(false);
            }
            finally
            {
                Directory.Delete(folder, recursive: true);
            }
        }).ConfigureAwait(false);
        yield return new Figure("into files", files[0], "rows/s").AtLeast(10_000);
        yield return new Figure("into files, by processor time", files[1], "rows/s");
    }

    private static async Task<double[]> MoveAsync(MemoryFiles log, TargetDatabase to)
    {
        TimeProvider time = EtcdDefaults.Clock;
        var config = new SubtaskConfig("task", "s", TaskMode.Incremental) { From = new Upstream("s"), To = to };
        var runners = new RunnerFactory(new Downstreams(time), log);
        ISubtaskRunner runner = runners.Create(new RunnerSetting(config, 1, "", time));
        var client = new RunnerClient(runner);
        var drive = new SubtaskDrive(runner, new SubtaskOrder(1, config, IsPaused: false), time);
        TimeSpan cpu = Figure.Cpu;
        double rate = await Rounds.RateAsync(Rows, async () =>
        {
            while (drive.Next() is { } call)
            {
                drive.Ended(call, await client.MakeAsync(call, CancellationToken.None).ConfigureAwait(false));
            }
        }).ConfigureAwait(false);
        return drive.Status is { Error: "", Runner.Rows: Rows }
            ? [rate, Rows / (Figure.Cpu - cpu).TotalSeconds]
            : throw new InvalidOperationException($"{drive.Status}");
    }

    private static MemoryFiles Log(Random random)
    {
        var files = new MemoryFiles();
        for (int table = 0; table < Tables; table++)
        {
            files.Append(
                $"s/schema/db.t{table}.sql",
                $"CREATE TABLE db.t{table} "
                + "(id BIGINT PRIMARY KEY, name VARCHAR(40), amount DECIMAL(10, 2), note TEXT);");
        }

        var lines = new StringBuilder();
        for (int row = 0; row < Rows; row++)
        {
            lines.Append(CultureInfo.InvariantCulture, $$"""
                {"op":"insert","table":"db.t{{random.Next(Tables)}}","row":{"id":{{row}},"name":"name of {{row}}",
                """).Append(CultureInfo.InvariantCulture, $$"""
                "amount":"{{random.Next(100_000)}}.50","note":"some words that say little"},"ts":{{row}}}
                """).Append('\n');
        }

        files.Append("s/log/000001.jsonl", lines.ToString());
        return files;
    }
}

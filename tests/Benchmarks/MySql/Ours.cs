using System.Diagnostics;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;

namespace Benchmarks.MySql;

/// <summary>The work by the replication client, and by the runner that a worker uses.</summary>
internal static class Ours
{
    private static readonly TableName Orders = new("shop", "orders");

    public static async Task DecodeAsync(ServerPair pair, int rows)
    {
        ColumnHint[] hints = [.. Enumerable.Repeat(new ColumnHint(false, CharacterSet.Utf8), 6)];
        await using BinlogClient client = await ReadLogAsync(pair);
        long values = 0;
        while (await client.ReadAsync(CancellationToken.None) is { } next)
        {
            for (RowReader? reader = (next as RowsEvent)?.Read(hints); reader?.MoveNext() is true;)
            {
                foreach (BinlogValue value in reader.After)
                {
                    values += Math.Sign(value.GetString().Length);
                }
            }
        }

        if (values != (long)rows * hints.Length)
        {
            throw new InvalidOperationException($"{rows} rows gave {values} values.");
        }
    }

    /// <summary>The row changes in the source's binlog.</summary>
    public static async Task<int> CountChangesAsync(ServerPair pair, int columns)
    {
        ColumnHint[] hints = [.. Enumerable.Repeat(new ColumnHint(false, CharacterSet.Utf8), columns)];
        await using BinlogClient client = await ReadLogAsync(pair);
        int changes = 0;
        while (await client.ReadAsync(CancellationToken.None) is { } next)
        {
            for (RowReader? reader = (next as RowsEvent)?.Read(hints); reader?.MoveNext() is true;)
            {
                changes++;
            }
        }

        return changes;
    }

    /// <returns>Rows a second. A copy counts from its start, a log from when the task has taken its target over.
    /// </returns>
    public static async Task<double> MoveAsync(
        ServerPair pair, TaskMode mode, int rows, int connections = 4, DistantPort? through = null)
    {
        SubtaskConfig config = ConfigOf(pair, mode) with
        {
            Settings = new() { SyncThreads = connections, LoadThreads = connections, Meta = new(ServerPair.Log) },
            To = new("mysql") { Server = Address(pair.Target) with { Port = through?.Port ?? pair.Target.Port } },
        };
        ConnectorSet connectors = ConnectorSet.Default.WithTarget("mysql", context => new MySqlTarget(context))
            .WithSource("mariadb", (context, tracker) => new MySqlSource(context, tracker));
        string folder = Path.Combine(pair.Target.Folder, Path.GetRandomFileName());
        var runners = new RunnerFactory(new Downstreams(TimeProvider.System), new FolderFiles(), connectors);
        await using ISubtaskRunner runner = runners.Create(new RunnerSetting(config, 1, folder, TimeProvider.System));

        GC.Collect();
        long began = Stopwatch.GetTimestamp();
        StepOutcome outcome = await runner.OpenAsync(CancellationToken.None);
        began = mode is TaskMode.Full ? began : Stopwatch.GetTimestamp();

        // A step may end between the last row and the end of its transaction, without which a flush leaves it out.
        while (outcome is StepOutcome.Advanced or StepOutcome.Idle
            && (mode is TaskMode.Full || runner.Status.Rows < rows
                || LogPosition.Parse(runner.Status.Position).Step > 0))
        {
            await Task.Delay((outcome as StepOutcome.Idle)?.RetryAfter ?? TimeSpan.Zero);
            outcome = await runner.StepAsync(CancellationToken.None);
        }

        if ((outcome as StepOutcome.Failed ?? await runner.FlushAsync(CancellationToken.None)) is StepOutcome.Failed no)
        {
            throw new InvalidOperationException($"{no.Code} {no.Message}");
        }

        return rows / Stopwatch.GetElapsedTime(began).TotalSeconds;
    }

    /// <summary>What <c>ao task verify --max-load 100</c> does.</summary>
    public static async Task VerifyAsync(ServerPair pair, int rows)
    {
        await using TaskServers servers = await TaskServers.OpenAsync([ConfigOf(pair, TaskMode.Full)], default);
        Expect(await VerifierOf(servers).CompareAsync(Orders, begun: null, CancellationToken.None), rows);
    }

    /// <summary>What a cut-over does while the source is closed, after changes all over the table.</summary>
    /// <returns>Its milliseconds.</returns>
    public static async Task<double> VerifyChangesAsync(ServerPair pair, int changes, int rows)
    {
        await using TaskServers servers = await TaskServers.OpenAsync([ConfigOf(pair, TaskMode.All)], default);
        var log = new LogChanges(servers);
        ImmutableSortedDictionary<string, string> from = await log.EndsAsync(CancellationToken.None);
        await pair.Source.ExecuteAsync("UPDATE shop.orders SET amount=amount+1 WHERE id IN "
            + $"({string.Join(',', Enumerable.Range(1, changes).Select(at => at * (rows / changes)))})");
        await Peers.AwaitReplicaAsync(pair);

        long began = TimeProvider.System.GetTimestamp();
        ChangedRows changed = await log.ReadAsync(from, await log.EndsAsync(default), [Orders], default);
        Expect(await VerifierOf(servers).CompareAsync(Orders, [.. changed.Of(Orders)], default), changes);
        return TimeProvider.System.GetElapsedTime(began).TotalMilliseconds;
    }

    private static Task<BinlogClient> ReadLogAsync(ServerPair pair)
    {
        var options = new BinlogOptions
        {
            Host = pair.Source.Host,
            Port = pair.Source.Port,
            User = pair.Source.User,
            Password = pair.Source.Password,
            ServerId = 7,
            StopAtEnd = true,
        };
        return BinlogClient.ConnectAsync(
            options, new BinlogCheckpoint(new BinlogPosition(ServerPair.Log, 4), null), CancellationToken.None);
    }

    private static Verifier VerifierOf(TaskServers servers) =>
        new(servers, new TaskProgress(servers, TimeProvider.System), new VerifyOptions(), TimeProvider.System);

    private static void Expect(TableResult result, int rows)
    {
        if (result.Verdict is not Verdict.Equal || result.Rows != rows)
        {
            throw new InvalidOperationException($"{rows} equal rows gave {result}.");
        }
    }

    private static SubtaskConfig ConfigOf(ServerPair pair, TaskMode mode) => new("task", "source", mode)
    {
        Flavor = "mariadb",
        From = new Upstream { Server = Address(pair.Source) },
        To = new TargetDatabase("mysql") { Server = Address(pair.Target) },
    };

    private static DatabaseServer Address(LocalServer server) =>
        new(server.Host, server.Port, server.User) { Password = new Secret(server.Password) };
}

using System.Collections.Concurrent;
using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using MySqlConnector;
using Xunit.Abstractions;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>One migration under writers, by an operator who kills the cutover and follows its advice. The seed chooses
/// the source, the kills, the abandons, the privileged writes, and whether the rollback task is started.</summary>
internal sealed class CutoverScenario(
    EmbeddedMigration migration, LocalServer primary, LocalServer replica, LocalServer target, int seed,
    ITestOutputHelper output)
{
    // With random keys, a trigger or an event that fires on both sides leaves extra rows, and stops no task.
    // The trigger's definer is privileged, or else read_only would refuse the privileged account's orders too.
    private const string Schema = """
        CREATE DATABASE shop; USE shop;
        CREATE TABLE orders (id INT PRIMARY KEY AUTO_INCREMENT);
        CREATE TABLE ledger (id CHAR(36) PRIMARY KEY);
        CREATE TABLE ticks (id CHAR(36) PRIMARY KEY);
        CREATE DEFINER = boss TRIGGER book AFTER INSERT ON orders FOR EACH ROW INSERT ledger VALUES (UUID());
        CREATE DEFINER = app EVENT tick ON SCHEDULE EVERY 1 SECOND DO INSERT ticks VALUES (UUID())
        """;

    private static readonly string[] Steps =
        ["1.", "2.", "3.", "4.", "5.", "   Created the event", "   Created the trigger", "6.", "   Enabled", "7."];

    private static readonly string[] RollbackSteps = ["   Dropped the event", "   Dropped the trigger", "   Started"];

    private readonly Random _random = new(seed);
    private readonly ConcurrentBag<long> _acknowledged = [];

    /// <summary>Whether a privileged account has written to the closed source, which justifies a failure.</summary>
    private bool _isDisturbed;

    private bool ReadsReplica => seed % 3 is not 0;

    private bool StartsRollback => seed % 2 is 1;

    private OrderWriter Privileged => new(primary, "boss", _acknowledged);

    public async Task RunAsync()
    {
        output.WriteLine($"Seed {seed}: from a replica: {ReadsReplica}; starts the rollback: {StartsRollback}");
        await primary.ExecuteAsync(Schema);
        await replica.CatchUpAsync(primary);
        await migration.StartTaskAsync(EmbeddedMigration.FilesOf(ReadsReplica ? replica : primary, target));
        var application = new OrderWriter(primary, "app", _acknowledged);
        Assert.True(await application.TryOrderAsync());
        using var stop = new CancellationTokenSource();
        bool getsSuperReadOnly = primary.Kind is ServerKind.MySql && !StartsRollback;
        var load = Task.WhenAll(
            application.RunAsync(new Random(_random.Next()), stop.Token),
            (getsSuperReadOnly ? Privileged : application).RunAsync(new Random(_random.Next()), stop.Token),
            DelayReplicaAsync(new Random(_random.Next()), stop.Token));
        bool hasSucceeded;
        try
        {
            hasSucceeded = await OperateAsync();
        }
        finally
        {
            await stop.CancelAsync();
            await load;
        }

        Assert.False(await application.TryOrderAsync());
        if (hasSucceeded)
        {
            await CheckAsync();
        }

        await ResetAsync();
    }

    private static async Task<HashSet<string?>> KeysAsync(LocalServer server, string table) =>
        new((await server.QueryAsync($"SELECT id FROM shop.{table}")).Select(row => row[0]), StringComparer.Ordinal);

    /// <summary>Returns when the command has printed a step, or has ended.</summary>
    private static async Task ReachAsync(ToolProcess ao, string step)
    {
        try
        {
            await ao.LineAsync(line => line.StartsWith(step, StringComparison.Ordinal), step);
        }
        catch (InvalidOperationException) when (ao.HasExited)
        {
            // A refused or continued cutover skips steps.
        }
    }

    /// <returns>False if the cutover has ended with a warning about a late write.</returns>
    private async Task<bool> OperateAsync()
    {
        string[] steps = StartsRollback ? [.. Steps, .. RollbackSteps] : Steps;
        string rollback = StartsRollback ? "--start-rollback" : "";
        int kills = _random.Next(1, 3);
        for (int run = 0; run < kills + 2; run++)
        {
            await using ToolProcess ao = migration.StartAo($"task cutover shop --yes --set-read-only {rollback}");
            string? killAt = run < kills ? steps[_random.Next(steps.Length)] : null;
            Task order = OrderAcrossTheCloseAsync(ao, isWanted: run is 0);
            if (killAt is not null)
            {
                await ReachAsync(ao, killAt);
                await RealTime.DelayAsync(TimeSpan.FromMilliseconds(_random.Next(2) * _random.Next(150)));
                await ao.KillAsync();
            }

            await ao.EndAsync("the end of the cutover");
            await order;
            output.WriteLine($"  kill at '{killAt}': exit code {ao.ExitCode}");
            bool wasKilled = killAt is not null && ao.ExitCode is 137 or -1;
            Assert.True(ao.ExitCode is ExitCodes.Done || wasKilled || _isDisturbed, ao.Output);
            if (await migration.Client.GetTaskAsync("shop") is null)
            {
                return ao.ExitCode is ExitCodes.Done
                    || !ao.Output.Contains("after the final comparison", StringComparison.Ordinal);
            }

            await (wasKilled ? AfterKillAsync() : FollowAdviceAsync(ao));
        }

        throw new InvalidOperationException("The cutover does not end, although nothing disturbs it.");
    }

    /// <summary>A privileged transaction that begins about when the source is closed.</summary>
    private async Task OrderAcrossTheCloseAsync(ToolProcess ao, bool isWanted)
    {
        var open = TimeSpan.FromMilliseconds(_random.Next(600));
        await ReachAsync(ao, "2.");
        if (isWanted && !ao.HasExited && await Privileged.TryOrderAsync(open))
        {
            _isDisturbed |= ao.Output.Contains("\n4.", StringComparison.Ordinal);
        }
    }

    private async Task AfterKillAsync()
    {
        if (seed % 5 > 2 && await Privileged.TryOrderAsync())
        {
            output.WriteLine("  a privileged write");
            _isDisturbed = true;
        }

        if (_random.Next(2) is 0)
        {
            Exception? refusal = await Record.ExceptionAsync(AbandonAsync);
            Assert.True(refusal?.Message.Contains("has marked", StringComparison.Ordinal) is not false, $"{refusal}");
        }
    }

    private async Task AbandonAsync()
    {
        await new TaskCutover(migration.Client, "shop").AbandonAsync();
        output.WriteLine("  abandoned");
        Assert.Equal("0", await primary.ScalarAsync("SELECT @@GLOBAL.read_only"));
    }

    private async Task FollowAdviceAsync(ToolProcess refused)
    {
        Assert.True(refused.Output.Contains("AO-CHK-4841", StringComparison.Ordinal), refused.Output);
        foreach (string statement in refused.Output.Split('\n', StringSplitOptions.TrimEntries)
            .Where(line => line.StartsWith("DELETE FROM", StringComparison.Ordinal)))
        {
            await target.ExecuteAsync(statement);
        }

        await AbandonAsync();
        await migration.SendAsync(new MigrationCommand.SetTaskStage("shop", Stage.Running));
        await migration.Client.WaitAsync("shop", TaskGoal.CaughtUp);
        VerifyReport repaired = await new TaskVerifier(migration.Client, "shop") { Repair = true }.RunAsync();
        Assert.False(repaired.HasDifferences, string.Join('\n', repaired.Details));
        _isDisturbed = false;
    }

    private async Task DelayReplicaAsync(Random random, CancellationToken stop)
    {
        await using MySqlConnection connection = await replica.OpenAsync(CancellationToken.None);
        while (ReadsReplica && !stop.IsCancellationRequested)
        {
            using var stall = new MySqlCommand(
                $"LOCK TABLES shop.orders READ; DO SLEEP({random.Next(400)} / 1000); UNLOCK TABLES; DO SLEEP(0.1)",
                connection);
            await stall.ExecuteNonQueryAsync(CancellationToken.None);
        }
    }

    private async Task CheckAsync()
    {
        Assert.Equal([.. _acknowledged.Select(id => $"{id}")], await KeysAsync(target, "orders"));
        Assert.Equal(await KeysAsync(primary, "ledger"), await KeysAsync(target, "ledger"));
        Assert.Superset(await KeysAsync(primary, "ticks"), await KeysAsync(target, "ticks"));
        Assert.Equal("ENABLED", await target.ScalarAsync("SELECT STATUS FROM information_schema.EVENTS"));
        Assert.True(await new OrderWriter(target, "app", _acknowledged).TryOrderAsync());
        Assert.Equal(_acknowledged.Count, (await KeysAsync(target, "ledger")).Count);
        output.WriteLine($"  the target has all {_acknowledged.Count} orders");
        foreach (string table in StartsRollback ? new[] { "orders", "ledger", "ticks" } : [])
        {
            await RealTime.Eventually(
                async () => Assert.Equal(await KeysAsync(target, table), await KeysAsync(primary, table)));
        }
    }

    // The meta schemas stay, so each seed meets the marks and checkpoints of the earlier ones.
    private async Task ResetAsync()
    {
        if (StartsRollback)
        {
            await migration.SendAsync(new MigrationCommand.SetTaskStage("shop-back", Stage.Paused));
            await migration.Client.WaitAsync("shop-back", TaskGoal.Paused);
            await migration.SendAsync(new MigrationCommand.StopTask("shop-back"));
        }

        await migration.SendAsync(new MigrationCommand.RemoveSource("east"));
        await primary.ExecuteAsync("SET GLOBAL read_only = OFF; DROP DATABASE shop");
        await target.ExecuteAsync("DROP DATABASE shop");
    }
}

using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Tests.Verifying;
using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>
/// Goal: a worker never writes to the tables that it reads, whatever the addresses of its servers are.
/// Method: real servers, and subtasks that no check has seen.
/// </summary>
[Collection(nameof(Verifiers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class OwnWritesContract(SourceServers servers)
{
    private const string Table = "CREATE TABLE t (n INT); INSERT t VALUES (1)";

    [Fact]
    public async Task A_target_that_has_become_the_source_gets_no_write()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();
        DatabaseServer alias = subtask.Config.From.Server! with { Host = "localhost" };
        subtask.Config = subtask.Config with { To = subtask.Config.To with { Server = alias } };

        await subtask.FailsAsync("AO-CHK-4820", $"its own writes to `{subtask.Name}`.`t`");

        Assert.Equal("1", await subtask.ShowAsync(subtask.Upstream, "SELECT COUNT(*) FROM t"));
    }

    [Fact]
    public async Task A_source_that_has_become_the_target_is_not_read()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();
        SubtaskConfig moved = subtask.Config with { From = new Upstream { Server = subtask.Config.To.Server } };
        var scope = new SourceScope(new ConnectorContext(moved, 1, subtask.Folder, TimeProvider.System), null!);

        RunnerException refused = await Assert.ThrowsAsync<RunnerException>(() => scope.OpenAsync(default));

        Assert.Equal("AO-CHK-4820", refused.Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_primary_of_the_source_gets_no_write_until_the_source_is_promoted(bool hidesChannels)
    {
        await using LocalServer primary = await TestServers.StartAsync();
        await using LocalServer replica = await TestServers.StartAsync("--log-slave-updates");
        await replica.ReplicateAsync(primary);
        await using Subtask subtask = await Subtask.OnAsync(primary, primary, Table);
        await replica.CatchUpAsync(primary);
        subtask.FailOver(replica);
        if (hidesChannels)
        {
            await subtask.UseAccountAsync("SELECT, LOCK TABLES, REPLICATION SLAVE, REPLICATION CLIENT");
        }

        await subtask.FailsAsync("AO-CHK-4820", $"its own writes to `{subtask.Name}`.`t`");
        Assert.Null(await primary.ScalarAsync("SHOW DATABASES LIKE 'dm_meta'"));

        await replica.PromoteAsync();
        await primary.ExecuteAsync($"DROP DATABASE {subtask.Name}");
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_chain_of_replicas_from_the_target_stops_the_task_before_any_row_changes()
    {
        await using LocalServer target = await TestServers.StartAsync();
        await using LocalServer middle = await TestServers.StartAsync("--log-slave-updates");
        await using LocalServer source = await TestServers.StartAsync("--log-slave-updates");
        await middle.ReplicateAsync(target);
        await source.ReplicateAsync(middle);
        await using Subtask subtask = await Subtask.OnAsync(target, target, "CREATE TABLE t (n INT)");
        await source.CatchUpAsync(target);
        subtask.FailOver(source);

        // A checkpoint that is written before the copy's snapshot does not come back, but the next one does.
        StepOutcome? last = null;
        await subtask.RunUntilAsync(outcome => (last = outcome) is StepOutcome.Failed);

        Assert.Equal("AO-CHK-4820", Assert.IsType<StepOutcome.Failed>(last).Code);
    }

    [Fact]
    public async Task Writes_that_return_through_a_later_replication_are_not_applied_again()
    {
        await using LocalServer source = await TestServers.StartAsync("--log-slave-updates");
        await using LocalServer target = await TestServers.StartAsync();
        await source.ReplicateAsync(target);
        await using Subtask subtask = await Subtask.OnAsync(target, target, "CREATE TABLE t (n INT)");
        await source.CatchUpAsync(target);
        await source.ExecuteAsync("STOP REPLICA");
        subtask.FailOver(source);
        await subtask.RunUntilAsync(outcome => outcome is StepOutcome.Idle && subtask.Status.Unit is "sync");

        await source.ExecuteAsync("START REPLICA");
        await subtask.WriteAsync("INSERT t VALUES (1)");
        StepOutcome? last = null;
        await subtask.RunUntilAsync(outcome => (last = outcome) is StepOutcome.Failed || subtask.Status.Rows > 1);

        Assert.Equal("AO-CHK-4820", Assert.IsType<StepOutcome.Failed>(last).Code);
        Assert.Matches("^[01]$", await subtask.ShowAsync(target, "SELECT COUNT(*) FROM t"));
    }

    [Fact]
    public async Task One_server_can_be_both_until_it_gets_a_table_that_no_route_leads_away()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers.Upstream, servers.Upstream, Table);
        string copy = $"{subtask.Name}_copy";
        subtask.Config = subtask.Config with { Routes = [new RouteRule(subtask.Name, "t", copy, "t")] };
        await subtask.CatchUpAsync();
        Assert.Equal("1", await subtask.Target.ScalarAsync($"SELECT COUNT(*) FROM {copy}.t"));

        await subtask.WriteAsync("CREATE TABLE IF NOT EXISTS u (n INT); INSERT u VALUES (1)");

        await subtask.FailsAsync("AO-CHK-4820", $"`{subtask.Name}`.`u`");
        Assert.Equal("1", await subtask.ShowAsync(subtask.Upstream, "SELECT COUNT(*) FROM u"));
    }
}

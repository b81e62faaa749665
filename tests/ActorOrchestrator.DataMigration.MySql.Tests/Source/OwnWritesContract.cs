using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>
/// Goal: a worker never writes to the tables that it reads, whatever the addresses of its servers are.
/// Method: real servers, and subtasks that no check has seen.
/// </summary>
[Collection(nameof(Verifiers))]
[Trait(Tier.Name, TestServers.ContractTier)]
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

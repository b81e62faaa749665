namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: a task that runs says so if its target will not equal its source. <b>Method</b>: real servers,
/// and a new runner for each look at the status.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, TestServers.ContractTier)]
public sealed class SourceWarningsContract(SourceServers servers)
{
    private const string Tables = "CREATE TABLE t (id INT PRIMARY KEY); CREATE TABLE u LIKE t; INSERT u VALUES (1)";

    [Fact]
    public async Task A_trigger_in_the_target_is_named_after_a_ddl_and_at_each_connect_until_it_is_dropped()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"USE {subtask.Name}; CREATE TRIGGER g AFTER INSERT ON t FOR EACH ROW DO 0");

        await subtask.WriteAsync("ALTER TABLE u ADD v INT");
        await subtask.CatchUpAsync();

        Assert.Contains(subtask.Status.Warnings, IsOfTrigger);
        Assert.Contains(await ReconnectAsync(subtask), IsOfTrigger);
        await subtask.Target.ExecuteAsync($"DROP TRIGGER {subtask.Name}.g");
        Assert.DoesNotContain(await ReconnectAsync(subtask), IsOfTrigger);

        bool IsOfTrigger(string text) => text.Contains($"DROP TRIGGER `{subtask.Name}`.`g`", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_table_that_is_added_later_is_named_before_its_first_change_and_by_later_runners()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        BlockAllowList all = subtask.Config.Filter;
        subtask.Config = subtask.Config with { Filter = all with { IgnoreTables = [new TableRule("*", "u")] } };
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();

        // The log brings all of a table that is created meanwhile.
        await subtask.WriteAsync("CREATE TABLE w (id INT PRIMARY KEY)");
        subtask.Config = subtask.Config with { Filter = all };

        Assert.Contains(await ReconnectAsync(subtask), IsOfTable);
        await subtask.WriteAsync("INSERT u VALUES (2)");
        Assert.Contains(await ReconnectAsync(subtask), IsOfTable);
        await subtask.WriteAsync("RENAME TABLE u TO v");
        Assert.Contains(await ReconnectAsync(subtask), text => text.Contains(".`v`. ", StringComparison.Ordinal));

        bool IsOfTable(string text) => text.Contains($"rows of `{subtask.Name}`.`u`. ", StringComparison.Ordinal);
    }

    private static async Task<IEnumerable<string>> ReconnectAsync(Subtask subtask)
    {
        await subtask.KillAsync();
        await subtask.CatchUpAsync();
        return subtask.Status.Warnings;
    }
}

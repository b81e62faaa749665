using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Servers;

/// <summary><b>Goal</b>: a deploy that alters many tables costs few round trips, because all rows wait behind it.
/// <b>Method</b>: proxies count the queries of a task and of a feed.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class DdlBurstContract(SourceServers servers)
{
    private const int Tables = 40;

    /// <summary>For the row behind the burst, and for what is done once or periodically.</summary>
    private const int OtherTargetQueries = 20;

    private static readonly string Schema = ForEachTable("CREATE TABLE t# (id INT PRIMARY KEY)");
    private static readonly string Deploy = $"{ForEachTable("ALTER TABLE t# ADD n INT")}; INSERT t1 VALUES (1, 2)";

    [Fact]
    public async Task A_task_asks_its_target_five_times_for_each_alter_and_its_source_about_all_together()
    {
        await using var source = new CuttingProxy(servers.Upstream);
        await using var target = new CuttingProxy(servers.Target);
        await using Subtask subtask = await Subtask.OnAsync(servers, Schema);
        subtask.Config = subtask.Config with
        {
            From = subtask.Config.From with { Server = subtask.Config.From.Server! with { Port = source.Port } },
            To = subtask.Config.To with { Server = subtask.Config.To.Server! with { Port = target.Port } },
        };
        await subtask.CatchUpAsync();
        await subtask.WriteAsync(Deploy);
        source.Queries.Clear();
        target.Queries.Clear();

        await subtask.AssertEqualAsync("SELECT * FROM t1");

        Assert.Multiple(
            () => Assert.InRange(target.Queries.Count, Tables, (5 * Tables) + OtherTargetQueries),
            () => AssertFewQueriesAbout(subtask.Name, source));
    }

    [Fact]
    public async Task A_feed_asks_its_source_about_all_altered_tables_together()
    {
        LocalServer server = servers.Upstream;
        await using var source = new CuttingProxy(server);
        await using Subtask database = await Subtask.OnAsync(servers, Schema);
        string hosts = Rig.Source(server).Replace($":{server.Port}'", $":{source.Port}'", StringComparison.Ordinal);
        await using Rig rig = await Rig.StartAsync($"{hosts}tables: [{database.Name}.*]");
        await rig.LiveAsync();
        source.Queries.Clear();

        await database.WriteAsync(Deploy);

        await rig.UntilAsync(_ => rig.Consumer.Story.Contains("Insert t1 1,2", StringComparer.Ordinal));
        AssertFewQueriesAbout(database.Name, source);
    }

    [Fact]
    public async Task A_table_that_cannot_be_read_does_not_keep_the_others_from_being_compared()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE a (id INT PRIMARY KEY); CREATE TABLE b LIKE a; CREATE TABLE c LIKE a");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("ALTER TABLE a ADD n INT; ALTER TABLE b ADD n INT; ALTER TABLE c ADD n INT;"
            + "SET sql_log_bin = 0; DROP TABLE b; ALTER TABLE c ADD KEY (n); SET sql_log_bin = 1");

        await subtask.AssertEqualAsync("SELECT INDEX_NAME FROM information_schema.STATISTICS "
            + "WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'c' ORDER BY 1");
        Assert.Contains("`b` cannot be read", Assert.Single(subtask.Status.Warnings), StringComparison.Ordinal);
    }

    private static string ForEachTable(string sql) => string.Join(
        ';', Enumerable.Range(1, Tables).Select(number => sql.Replace("#", $"{number}", StringComparison.Ordinal)));

    // A busy machine has time for more polls, each of which asks twice about the tables that were altered until then.
    private static void AssertFewQueriesAbout(string database, CuttingProxy source)
    {
        string[] queries = [.. source.Queries];
        int polls = queries.Count(sql => sql.StartsWith("SHOW GLOBAL VARIABLES", StringComparison.Ordinal));
        int aboutTables = queries.Count(sql => sql.Contains(database, StringComparison.Ordinal));
        Assert.InRange(aboutTables, 1, (Tables / 10) + (2 * polls));
    }
}

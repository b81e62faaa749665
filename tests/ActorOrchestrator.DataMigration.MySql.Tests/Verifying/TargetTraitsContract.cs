using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>
/// Goal: writer, verify and cutover heed what a target says that it can do.
/// Method: a real target behind a proxy that gives TiDB's answers to some queries. No TiDB runs here.
/// </summary>
[Collection(nameof(Verifiers))]
public sealed class TargetTraitsContract(SourceServers servers) : IAsyncLifetime
{
    private const string Checked = "CREATE TABLE t (id INT PRIMARY KEY, CONSTRAINT positive CHECK (id > 0))";

    private CuttingProxy Proxy { get; } = new(servers.Target) { Rewrite = Disguise.As(Disguise.TiDb) };

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Proxy.DisposeAsync();

    [Fact]
    public async Task Latin1_is_written_and_compared_as_UTF8()
    {
        await using Subtask subtask = await CopiedAsync("CREATE TABLE t (v CHAR(9) COLLATE latin1_bin PRIMARY KEY)");
        await subtask.WriteAsync("INSERT t VALUES ('é€')");
        await using Comparison comparison = await Comparison.OfAsync(subtask);

        await comparison.AssertEqualAsync();

        Assert.Contains(Proxy.Queries, sql => sql.Contains("VALUES ('é€')", StringComparison.Ordinal));
        Assert.Contains(Proxy.Queries, sql => sql.Contains("CONVERT(`v` USING utf8mb4)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task What_the_target_cannot_have_is_known_before_the_cutover_and_without_variables_that_it_lacks()
    {
        await using Subtask subtask =
            await CopiedAsync($"{Checked}; CREATE TRIGGER g AFTER INSERT ON t FOR EACH ROW DO 0");
        await using TaskServers both = await TaskServers.OpenAsync([subtask.Config], default);

        SchemaObjects found = await SchemaObjects.FindAsync(both, keepsDefiners: false, default);

        Assert.Contains("tidb_enable_check_constraint", found.Missing[0].Problem, StringComparison.Ordinal);
        string refusal = Assert.Single(await ObjectPrivileges.MissingAsync(both.Target, found.Missing, default));
        Assert.Contains("does not support triggers", refusal, StringComparison.Ordinal);
        Assert.Empty(await ObjectPrivileges.MissingAsync(both.Target, [found.Missing[0]], default));
        Assert.All(Proxy.Queries, sql => Assert.DoesNotMatch(@"/\*M?!|@@log_bin|show_gipk\w+ ?=", sql));
    }

    [Fact]
    public async Task A_constraint_that_the_target_accepts_and_drops_is_noticed()
    {
        await using Subtask subtask = await CopiedAsync(Checked);
        Proxy.Rewrite = sql => sql.Contains("ADD CONSTRAINT", StringComparison.Ordinal) ? "DO 0" : sql;
        await using TaskServers both = await TaskServers.OpenAsync([subtask.Config], default);
        MissingObject check = (await SchemaObjects.FindAsync(both, keepsDefiners: false, default)).Missing.Single();

        await check.CreateAsync(both.Target, default);
        Assert.True(await check.WasDiscardedAsync(both, default));

        Proxy.Rewrite = null;
        await check.CreateAsync(both.Target, default);
        Assert.False(await check.WasDiscardedAsync(both, default));
    }

    [Fact]
    public async Task A_cascade_stops_the_task_if_the_target_would_ignore_it()
    {
        await using Subtask subtask = await CopiedAsync("""
            CREATE TABLE t (id INT PRIMARY KEY); INSERT t VALUES (1);
            CREATE TABLE c (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES t (id) ON DELETE CASCADE)
            """);
        Proxy.Rewrite = Disguise.As($"{Disguise.TiDb} tidb_enable_foreign_key=OFF");

        await subtask.WriteAsync("DELETE FROM t");

        await subtask.FailsAsync("AO-TGT-4716", "tidb_enable_foreign_key");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_client_compares_JSON_if_the_servers_print_it_differently(bool differs)
    {
        await using Subtask subtask = await CopiedAsync("CREATE TABLE t (id INT PRIMARY KEY, v JSON)");
        Proxy.Rewrite = sql => differs && sql.StartsWith("SELECT CAST('{", StringComparison.Ordinal)
            ? """SELECT '{"aa": 1e20, "b": 1.0}'"""
            : sql;
        await using TaskServers both = await TaskServers.OpenAsync([subtask.Config], default);

        ComparedTable? table = await both.FindAsync(new TableName(subtask.Name, "t"), default);

        // MariaDB keeps the text as it was written.
        Assert.Equal(differs && !TestServers.IsMariaDb, table!.HasDocuments);
    }

    [Fact]
    public async Task A_source_that_refuses_LOCK_TABLES_as_a_strict_cluster_is_copied()
    {
        const string Refusal = "SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO=1105, MESSAGE_TEXT='pxc_strict_mode = MASTER'";
        await using var cluster = new CuttingProxy(servers.Upstream);
        cluster.Rewrite = sql => sql.Contains(" LOCK TABLES ", StringComparison.Ordinal) ? Refusal : sql;
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Checked}; INSERT t VALUES (1)");
        DatabaseServer source = subtask.Config.From.Server! with { Port = cluster.Port };
        subtask.Config = subtask.Config with { From = subtask.Config.From with { Server = source } };

        await subtask.CatchUpAsync();

        await subtask.AssertEqualAsync();
    }

    /// <summary>Copies the tables directly. Later connections to the target go through the proxy.</summary>
    private async Task<Subtask> CopiedAsync(string sql)
    {
        Subtask subtask = await Subtask.OnAsync(servers, sql);
        await subtask.CatchUpAsync();
        await subtask.KillAsync();
        TargetDatabase to = subtask.Config.To;
        subtask.Config = subtask.Config with { To = to with { Server = to.Server! with { Port = Proxy.Port } } };
        return subtask;
    }
}

using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>
/// Goal: the objects that a target lacks follow the routes, and those that cannot are named and not created.
/// Method: real servers; the objects are created, and then used.
/// </summary>
[Collection(nameof(Verifiers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class ObjectsContract(SourceServers servers)
{
    [Fact]
    public async Task Objects_go_into_the_routed_schema_unless_they_name_a_renamed_table()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, """
            CREATE TABLE t (id INT PRIMARY KEY); CREATE TABLE old (id INT PRIMARY KEY); INSERT t VALUES (1), (2);
            CREATE VIEW z AS SELECT SUM(id) total FROM t; CREATE VIEW a AS SELECT total + 1 FROM z;
            CREATE VIEW stale AS SELECT id FROM old
            """);
        string moved = $"{subtask.Name}_moved";
        subtask.Config = subtask.Config with
        {
            Routes = [new RouteRule(subtask.Name, "", moved), new RouteRule(subtask.Name, "old", moved, "new")],
        };
        await using Comparison comparison = await Comparison.OfAsync(subtask);

        SchemaObjects found = await SchemaObjects.FindAsync(comparison.Servers, keepsDefiners: false, default);
        foreach (MissingObject one in found.Missing.Where(one => one.Problem is null))
        {
            await one.CreateAsync(comparison.Servers.Target, default);
        }

        Assert.Equal("4", await subtask.Target.ScalarAsync($"SELECT * FROM {moved}.a"));
        found = await SchemaObjects.FindAsync(comparison.Servers, keepsDefiners: false, default);
        Assert.EndsWith("`new` in the target.", Assert.Single(found.Missing).Problem, StringComparison.Ordinal);
        Assert.Empty(found.Differences);
    }

    [Fact]
    public async Task The_advised_privileges_are_enough_to_create_the_objects_of_another_account()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, """
            CREATE TABLE t (id INT PRIMARY KEY); CREATE DEFINER = owner@localhost VIEW v AS SELECT id FROM t;
            CREATE DEFINER = owner@localhost PROCEDURE p() SELECT 1
            """);
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"CREATE USER {subtask.Name} IDENTIFIED BY '{subtask.Target.Password}';"
            + $"GRANT SELECT ON *.* TO {subtask.Name}; CREATE USER IF NOT EXISTS owner@localhost;"
            + "GRANT ALL ON *.* TO owner@localhost");
        TargetDatabase to = subtask.Config.To with { Server = subtask.Config.To.Server! with { User = subtask.Name } };
        await using TaskServers before = await TaskServers.OpenAsync([subtask.Config with { To = to }], default);
        SchemaObjects found = await SchemaObjects.FindAsync(before, keepsDefiners: true, default);

        foreach (string advice in (await ObjectPrivileges.MissingAsync(before.Target, found.Missing, default))
            .Concat(await Rehearsal.TryObjectsAsync(before.Target, found, default)))
        {
            await subtask.Target.ExecuteAsync(advice.Split(": ")[1].Split(';')[0]);
        }

        // MySQL names one privilege at a time, and an administrator as the definer also needs SYSTEM_USER.
        await using TaskServers between = await TaskServers.OpenAsync([subtask.Config with { To = to }], default);
        foreach (string advice in await Rehearsal.TryObjectsAsync(between.Target, found, default))
        {
            await subtask.Target.ExecuteAsync(advice.Split(": ")[1].Split(';')[0]);
        }

        await using TaskServers after = await TaskServers.OpenAsync([subtask.Config with { To = to }], default);
        Assert.Empty(await ObjectPrivileges.MissingAsync(after.Target, found.Missing, default));
        Assert.Empty(await Rehearsal.TryObjectsAsync(after.Target, found, default));
        Assert.Equal(2, found.Missing.Length);
        foreach (MissingObject one in found.Missing)
        {
            await one.CreateAsync(after.Target, default);
        }
    }

    [Fact]
    public async Task The_way_back_of_each_source_has_its_own_tables_under_their_former_names()
    {
        await using Subtask east = await Subtask.OnAsync(servers, "CREATE TABLE old (id INT PRIMARY KEY)");
        await using Subtask west = await Subtask.OnAsync(servers, "CREATE TABLE `a*` (id INT PRIMARY KEY)");
        SubtaskConfig routed = east.Config with { Routes = [new RouteRule(east.Name, "old", "moved", "new")] };
        await using TaskServers both =
            await TaskServers.OpenAsync([routed, west.Config with { Source = "west" }], default);

        var start = new BinlogPosition("log.000001", 4);
        var files = new RollbackFiles(both, start, source => source.Config.From.Server!).Files
            .ToDictionary(file => file.Name, file => file.Text, StringComparer.Ordinal);

        Assert.Equal(["source-back.yaml", "task-back-1.yaml", "task-back-2.yaml"], files.Keys);
        Assert.Contains(
            $$"""pattern: "moved", target-schema: "{{east.Name}}", table-pattern: "new", target-table: "old" }""",
            files["task-back-1.yaml"], StringComparison.Ordinal);
        Assert.Contains(
            $$"""do-tables: [{ db-name: "{{west.Name}}", tbl-name: "~^a\\*$" }]""",
            files["task-back-2.yaml"], StringComparison.Ordinal);
    }
}

using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>
/// Goal: the objects that a target lacks follow the routes, and those that cannot are named and not created.
/// Method: real servers; the objects are created, and then used.
/// </summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, TestServers.ContractTier)]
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
    }
}

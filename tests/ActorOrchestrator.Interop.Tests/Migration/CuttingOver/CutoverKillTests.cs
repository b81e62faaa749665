using ActorOrchestrator.Cli.LocalServers;
using Xunit.Abstractions;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: after <c>ao task cutover</c> has exited with 0, the target has every acknowledged write, however often the
/// command was killed, repeated or abandoned.
/// Method: each seed is a <see cref="CutoverScenario"/> on the same three servers. AO_SEEDS runs more.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class CutoverKillTests(ITestOutputHelper output)
{
    [Fact]
    public Task No_acknowledged_write_is_lost_on_MariaDB() => RunAsync(ServerKind.MariaDb, seed: 1);

    [Fact]
    public Task No_acknowledged_write_is_lost_on_MySQL() => RunAsync(ServerKind.MySql, seed: 2);

    private async Task RunAsync(ServerKind kind, int seed)
    {
        string[] flags = ["--log-slave-updates", "--log-bin-trust-function-creators", "--event-scheduler=ON"];
        await using LocalServer primary = await Databases.StartAsync(kind, flags);
        await using LocalServer replica = await Databases.StartAsync(kind, flags);
        await using LocalServer target = await Databases.StartAsync(kind, flags);
        await replica.ReplicateAsync(primary);
        await replica.ExecuteAsync("SET GLOBAL read_only = ON");
        foreach (LocalServer server in new[] { primary, target })
        {
            await server.ExecuteAsync($"""
                CREATE USER app IDENTIFIED BY '{server.Password}'; GRANT ALL ON shop.* TO app;
                CREATE USER boss IDENTIFIED BY '{server.Password}'; GRANT ALL ON *.* TO boss
                """);
        }

        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(capacity: 2);
        await Seeds.ForEachAsync(
            count: 1,
            chosen => new CutoverScenario(migration, primary, replica, target, chosen, output).RunAsync(),
            first: seed);
    }
}

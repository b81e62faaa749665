using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: a cutover refuses writers that it cannot check, and misses no write of those that it can.
/// Method: real replicas and Galera nodes.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class CutoverTopologyTests
{
    private const string Schema = "CREATE DATABASE shop; CREATE TABLE shop.orders (id INT PRIMARY KEY)";
    private const string GaleraLibrary = "/usr/lib/galera/libgalera_smm.so";

    [Fact]
    public async Task A_primary_that_cannot_be_checked_is_refused_unless_the_operator_has_closed_it()
    {
        await using LocalServer primary = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer replica = await Databases.StartAsync(ServerKind.MariaDb, "--log-slave-updates");
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        string account = $"SET sql_log_bin = 0; CREATE USER ao IDENTIFIED BY '{primary.Password}'; "
            + "GRANT ALL ON *.* TO ao; REVOKE PROCESS ON *.* FROM ao";
        await replica.ReplicateAsync(primary);
        await primary.ExecuteAsync(Schema);
        await replica.CatchUpAsync(primary);
        await replica.ExecuteAsync(account);
        (string source, string task) = EmbeddedMigration.FilesOf(replica, target);
        await using EmbeddedMigration migration =
            await EmbeddedMigration.StartAsync((EmbeddedMigration.As("ao", source), task));
        var cutover = new TaskCutover(migration.Client, "shop");

        await AssertRefusedAsync($"{primary.Port}, which cannot be checked");
        await primary.ExecuteAsync($"{account}; SET GLOBAL server_id = 1");
        await AssertRefusedAsync("leads to another server");
        await primary.ExecuteAsync($"SET GLOBAL server_id = {primary.Port}");
        await AssertRefusedAsync("cannot see the open transactions of the source east");
        await replica.ExecuteAsync("SET sql_log_bin = 0; GRANT PROCESS ON *.* TO ao");
        await AssertRefusedAsync("cannot see the open transactions of the primary");

        // The last order stays in the relay log, and the task alerts about the stopped replica.
        await replica.ExecuteAsync("STOP REPLICA SQL_THREAD");
        await primary.ExecuteAsync("INSERT shop.orders VALUES (1)");
        await RealTime.Eventually(async () =>
            Assert.NotNull((await migration.Client.ReadAsync(default)).RequireTask("shop").Subtasks[0].Alert));
        await AssertRefusedAsync("add --sources-closed");
        string apply = "START REPLICA SQL_THREAD; "
            + $"DO MASTER_GTID_WAIT('{await primary.ScalarAsync("SELECT @@gtid_binlog_pos")}'); STOP REPLICA; "
            + "FLUSH LOCAL BINARY LOGS";
        await new TaskCutover(migration.Client, "shop")
        {
            SourcesClosed = true,
            Progress = new AtStep("Waiting until the source east has applied", () => AtStep.Execute(replica, apply)),
        }.RunAsync();

        Assert.Equal("1", await target.ScalarAsync("SELECT id FROM shop.orders"));

        async Task AssertRefusedAsync(string reason) => Assert.Contains(
            reason, (await Assert.ThrowsAsync<MigrationException>(() => cutover.PlanAsync())).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_late_write_on_the_primary_of_a_lagging_replica_makes_the_exit_code_7()
    {
        await using LocalServer primary = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer replica = await Databases.StartAsync(ServerKind.MariaDb, "--log-slave-updates");
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await replica.ReplicateAsync(primary);
        await primary.ExecuteAsync(Schema);
        await replica.CatchUpAsync(primary);
        await using EmbeddedMigration migration =
            await EmbeddedMigration.StartAsync(EmbeddedMigration.FilesOf(replica, target), capacity: 2);
        var interrupted = new TaskCutover(migration.Client, "shop")
        {
            SetReadOnly = true,
            StartRollback = true,
            Progress = new AtStep("7.", () => throw new IOException("The terminal is gone.")),
        };
        await Assert.ThrowsAsync<IOException>(() => interrupted.RunAsync());
        await using MySqlConnector.MySqlConnection report = await replica.OpenAsync();
        AtStep.Execute(report, "LOCK TABLES shop.orders READ");
        await primary.ExecuteAsync("INSERT shop.orders VALUES (1)");

        await using ToolProcess ao = migration.StartAo("task cutover shop --yes --start-rollback");
        await ao.LineAsync(line => line.Contains("has applied the binlog", StringComparison.Ordinal), "the wait");
        AtStep.Execute(report, "UNLOCK TABLES");
        await ao.EndAsync("the end of the cutover");

        Assert.True(ao.ExitCode is ExitCodes.Differs, ao.Output);
        Assert.Contains("Do not use the target", ao.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_of_two_sources_in_one_Galera_cluster_waits_for_the_other()
    {
        Prerequisites.Require(GaleraLibrary);
        await using LocalServer east = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer west = await Databases.StartAsync(ServerKind.MariaDb);
        ImmutableArray<int> ports = FreePorts.Take(6);
        if (Environment.IsPrivilegedProcess)
        {
            // Started by root, the rsync daemon of the state transfer writes as nobody.
            await using var chown = ToolProcess.Start("chown", ["-R", "nobody", west.Folder]);
            await chown.EndAsync("the end of chown");
        }

        await east.RestartAsync(GaleraFlags(east, ports[..3], join: ""));
        await west.RestartAsync(GaleraFlags(west, ports[3..], join: $"{east.Host}:{ports[0]}"));
        await using TaskServers servers =
            await TaskServers.OpenAsync([SubtaskOf("east", east), SubtaskOf("west", west)], default);

        await using SourceTopology topology = await SourceTopology.OpenAsync(servers, default);

        Assert.Empty(topology.Unknown);
        Assert.Equal(
            [("the source east", "the source west"), ("the source west", "the source east")],
            topology.Links.Cast<GaleraLink>().Select(link => (link.Follower.Name, link.From.Name)));
    }

    private static SubtaskConfig SubtaskOf(string id, LocalServer node)
    {
        var login = new DatabaseServer(node.Host, node.Port, node.User) { Password = new Secret(node.Password) };
        return new SubtaskConfig("shop", id) { From = new() { Server = login }, To = new() { Server = login } };
    }

    private static string[] GaleraFlags(LocalServer node, ImmutableArray<int> ports, string join) =>
    [
        "--wsrep-on=ON", $"--wsrep-provider={GaleraLibrary}", $"--wsrep-cluster-address=gcomm://{join}",
        $"--wsrep-node-address={node.Host}:{ports[0]}", $"--wsrep-node-incoming-address={node.Host}:{node.Port}",
        $"--wsrep-sst-receive-address={node.Host}:{ports[2]}", "--init-file=/dev/null",
        $"--wsrep-provider-options=gmcast.listen_addr=tcp://{node.Host}:{ports[0]};"
        + $"ist.recv_addr={node.Host}:{ports[1]};gcache.size=8M",
    ];
}

using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Operations;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.DataMigration.Tests.Simulation;

/// <summary>
/// Goal: only an operator ends a failure, so no worker writes into a table that is being repaired.
/// Method: a task fails for lack of a schema file. The file is then added, so any new attempt would write the row.
/// </summary>
public sealed class FailedSubtaskTests
{
    private const string Log = "/s1/log/000001.jsonl";

    private static readonly DmKeys Keys = MigrationCluster.Keys;
    private static readonly SubtaskId Id = new("s1", "t");
    private static readonly TaskConfig Config = new("t")
    {
        TaskMode = TaskMode.Incremental,
        TargetDatabase = new TargetDatabase("memory", "d"),
        Instances = [new TaskInstance("s1")],
    };

    private readonly MemoryFiles _files = new();

    [Theory]
    [InlineData("transfer")]
    [InlineData("kill")]
    [InlineData("kill all")]
    [InlineData("lose session")]
    public async Task A_failure_and_its_alert_outlast_the_worker_until_the_task_is_resumed(string how)
    {
        await using MigrationCluster migration = await FailAsync();
        TestCluster cluster = migration.Cluster;
        SubtaskView failed = await ViewAsync(migration);
        Alert alert = Assert.Single(await AlertsAsync(migration));
        ServingRecord before = Serving(migration)!;

        await ReplaceWorkerAsync(migration, how);
        for (int i = 0; i < 300 && (Report(migration) is null || Serving(migration) == before); i++)
        {
            Assert.Equal([alert], await AlertsAsync(migration));
            await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(200));
        }

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(3));
        SubtaskView later = await ViewAsync(migration);
        Assert.NotEqual(before, Serving(migration));
        Assert.Equal([alert], await AlertsAsync(migration));
        Assert.Equal((failed.Unit, failed.Position, 0), (later.Unit, later.Position, later.Rows));
        Assert.Single(await HistoryAsync(migration));

        await migration.AskAsync(new MigrationCommand.SetTaskStage("t", Stage.Running));
        await cluster.RunUntilAsync(() => Report(migration) is { Rows: 1, Code: "" });
        Assert.Empty(await AlertsAsync(migration));
    }

    [Fact]
    public async Task An_update_ends_a_failure_that_another_worker_has_inherited()
    {
        await using MigrationCluster migration = await FailAsync();
        string first = Serving(migration)!.Worker;
        await ReplaceWorkerAsync(migration, "transfer");
        await migration.Cluster.RunUntilAsync(
            () => Report(migration) is { Code: not "" } now && !now.Worker.Equals(first, StringComparison.Ordinal));

        await migration.AskAsync(new MigrationCommand.UpdateTask(Config with { MetaSchema = "other" }));

        await migration.Cluster.RunUntilAsync(() => Report(migration) is { Rows: 1, Code: "" });
    }

    [Fact]
    public async Task A_task_that_is_started_again_does_not_inherit_the_failure()
    {
        await using MigrationCluster migration = await FailAsync();

        await migration.AskAsync(new MigrationCommand.StopTask("t"));
        await migration.AskAsync(new MigrationCommand.StartTask(Config));

        await migration.Cluster.RunUntilAsync(() => Report(migration) is { Rows: 1, Code: "" });
    }

    [Fact]
    public async Task A_failure_that_may_lie_with_the_worker_is_tried_again_by_the_next_one()
    {
        await using MigrationCluster migration = await FailAsync();
        await migration.AskAsync(new MigrationCommand.SetTaskStage("t", Stage.Running));
        await migration.Cluster.RunUntilAsync(() => Report(migration) is { Rows: 1, Code: "" });
        await migration.Cluster.AdvanceAsync(TimeSpan.FromSeconds(3));
        _files.Delete(Log);
        _files.Append(Log, "\n");
        await migration.Cluster.RunUntilAsync(() => Report(migration) is { Code: "AO-WRK-4214" });
        _files.Delete(Log);
        _files.Append(Log, InsertOf(1) + InsertOf(2));

        await ReplaceWorkerAsync(migration, "kill");

        await migration.Cluster.RunUntilAsync(() => Report(migration) is { Rows: 2, Code: "" });
    }

    private static string InsertOf(int id) => $$$"""{"op":"insert","table":"shop.t","row":{"id":{{{id}}}}}""" + "\n";

    private async Task<MigrationCluster> FailAsync()
    {
        _files.Append("/s1/schema/shop.other.sql", "CREATE TABLE other (id INT PRIMARY KEY)");
        _files.Append(Log, InsertOf(1));
        MigrationCluster migration = await MigrationCluster.StartAsync(nodes: 2, _files);
        TestCluster cluster = migration.Cluster;
        await migration.AskAsync(
            new MigrationCommand.AddSource(new SourceConfig("s1") { From = new Upstream("/s1") }));
        await cluster.RunUntilAsync(() => Serving(migration) is not null
            && cluster.Members.All(member => cluster.Get(Keys.Alive, member.Name) is Lookup<AliveRecord>.Found));
        await migration.AskAsync(new MigrationCommand.StartTask(Config));
        await cluster.RunUntilAsync(() => Report(migration) is { Code: "AO-WRK-4215" });
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        _files.Append("/s1/schema/shop.t.sql", "CREATE TABLE t (id INT PRIMARY KEY)");
        return migration;
    }

    private static async Task ReplaceWorkerAsync(MigrationCluster migration, string how)
    {
        TestCluster cluster = migration.Cluster;
        string worker = Serving(migration)!.Worker;
        TestMember old = cluster.Members.Single(member => member.Name.Equals(worker, StringComparison.Ordinal));
        TestMember other = cluster.Members.Single(member => member != old);
        switch (how)
        {
            case "transfer":
                await migration.AskAsync(new MigrationCommand.TransferSource("s1", other.Name));
                break;
            case "kill":
                await cluster.KillAsync(old);
                break;
            case "kill all":
                await cluster.KillAsync(old);
                await cluster.KillAsync(other);
                await cluster.RestartAsync(old);
                break;
            default:
                await cluster.LoseSessionAsync(old);
                break;
        }
    }

    private static ServingRecord? Serving(MigrationCluster migration) =>
        (migration.Cluster.Get(Keys.Serving, "s1") as Lookup<ServingRecord>.Found)?.Value;

    private static ReportRecord? Report(MigrationCluster migration) => Serving(migration) is { } serving
        ? (migration.Cluster.Get(Keys.Reports, new ReportId(serving.Worker, Id)) as Lookup<ReportRecord>.Found)?.Value
        : null;

    private static async Task<MigrationPicture> LookAsync(MigrationCluster migration)
    {
        TestCluster cluster = migration.Cluster;
        Task<MigrationPicture> reading =
            new MigrationClient(cluster.Etcd.CreateClient($"{Guid.NewGuid()}"), time: cluster.Time).ReadAsync(default);
        await cluster.RunUntilAsync(() => reading.IsCompleted);
        return await reading;
    }

    private static async Task<SubtaskView> ViewAsync(MigrationCluster migration) =>
        (await LookAsync(migration)).RequireTask("t").Subtasks.Single();

    private static async Task<Alert[]> AlertsAsync(MigrationCluster migration)
    {
        MigrationPicture picture = await LookAsync(migration);
        return [.. TaskAlerts.Of(picture.RequireTask("t"), picture.Now)];
    }

    private static async Task<JournalRecord[]> HistoryAsync(MigrationCluster migration) =>
    [
        .. (await LookAsync(migration)).View.Snapshot.All(Keys.Journal).Select(entry => entry.Value)
            .Where(entry => entry.Component is FailureJournal.Name),
    ];
}

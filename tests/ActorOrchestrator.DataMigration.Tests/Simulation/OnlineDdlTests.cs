using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Tests.Workers.Changes;
using ActorOrchestrator.DataMigration.Tests.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;

namespace ActorOrchestrator.DataMigration.Tests.Simulation;

/// <summary>
/// Goal: the leader's locks take an online schema change for the ALTER TABLE that it stands for.
/// Method: one source renames a column by a ghost table and another one plainly; both modes have to wait for that.
/// </summary>
public sealed class OnlineDdlTests
{
    private const string Change = "change a b varchar(9)";

    [Theory]
    [InlineData(ShardMode.Pessimistic)]
    [InlineData(ShardMode.Optimistic)]
    public async Task A_cut_over_waits_for_the_other_source_and_is_executed_once(ShardMode mode)
    {
        var files = new MemoryFiles();
        var target = new TargetDatabase("memory", "d");
        string[] sources = ["s1", "s2"];
        await using MigrationCluster migration = await MigrationCluster.StartAsync(nodes: 3, files);
        foreach (string source in sources)
        {
            files.Append($"/{source}/schema/shard_1.t.sql", "CREATE TABLE t (id INT PRIMARY KEY, a VARCHAR(9))");
            await migration.AskAsync(
                new MigrationCommand.AddSource(new SourceConfig(source) { From = new Upstream($"/{source}") }));
            await migration.Cluster.RunUntilAsync(
                () => migration.Cluster.Get(MigrationCluster.Keys.Serving, source) is Lookup<ServingRecord>.Found);
        }

        await migration.AskAsync(new MigrationCommand.StartTask(new TaskConfig("t", ShardMode: mode)
        {
            TargetDatabase = target,
            Instances = [.. sources.Select(id => new TaskInstance(id) { Settings = new() { OnlineDdl = true } })],
        }));

        Log("s1", [.. ServerLog.Ghost("t", Change).Select(RunnerRig.Ddl), Insert(1, "b")]);
        Log("s2", [Insert(2, "a")]);
        await migration.Cluster.RunUntilAsync(() => Rows() is 1);
        await migration.Cluster.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.Equal(1, Rows());
        Log("s2", [RunnerRig.Ddl($"alter table t {Change}"), Insert(3, "b")]);
        await migration.Cluster.RunUntilAsync(() => Rows() is 3);

        Assert.Single(State().Tables);
        Assert.Single(State().History, ddl =>
            ddl.Outcome is HistoryOutcome.Executed && ddl.Sql.StartsWith("ALTER", StringComparison.Ordinal));

        void Log(string source, string[] lines) =>
            files.Append($"/{source}/log/000001.jsonl", string.Join('\n', lines).Replace('\'', '"') + "\n");

        long Rows() => State().Tables.Values.Sum(table => table.Rows.Count);

        DownstreamState State() => Read(migration, target);
    }

    // In memory it has ended when it returns.
    private static DownstreamState Read(MigrationCluster migration, TargetDatabase target) =>
        migration.Downstreams!.At(target).ReadAsync(CancellationToken.None).AsTask().Result;

    private static string Insert(int id, string column) =>
        $"{{'op':'insert','table':'shard_1.t','row':{{'id':{id},'{column}':'x'}}}}";
}

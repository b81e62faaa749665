using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: positions survive new files and servers. <b>Method</b>: the second server becomes a replica,
/// and then the upstream.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SourceFailoverContract(SourceServers servers)
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES (-1)";

    private static string Reset => TestServers.IsMariaDb ? "RESET MASTER" : "RESET BINARY LOGS AND GTIDS";

    [Fact]
    public async Task The_log_continues_from_file_999999_to_1000000()
    {
        await servers.Upstream.ExecuteAsync($"{Reset} TO 999999");
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("ALTER TABLE t ADD v INT; FLUSH BINARY LOGS; INSERT t VALUES (1, 1)");
        await subtask.CatchUpAsync();
        await subtask.KillAsync();
        await subtask.WriteAsync("INSERT t VALUES (2, 2)");

        await subtask.AssertEqualAsync();
        Assert.StartsWith("binlog.1000000:", subtask.Status.Position, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_half_applied_transaction_continues_on_a_replica_once_that_has_caught_up()
    {
        await using LocalServer replica =
            await TestServers.StartAsync("--log-slave-updates", "--binlog-row-event-max-size=1024");
        await replica.ExecuteAsync($"{Reset} TO 50");
        await servers.Upstream.ExecuteAsync($"DROP DATABASE IF EXISTS noise; {Reset}");
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();
        await subtask.WriteAsync(
            $"BEGIN; INSERT t SELECT n FROM {Subtask.Numbers(5)}; INSERT t SELECT -5 - id FROM t LIMIT 5000; COMMIT");
        await subtask.RunUntilAsync(_ => subtask.Status.Rows > 101_000);
        await subtask.PauseAsync();
        Assert.Equal("1", await subtask.ShowAsync(servers.Target, "SELECT COUNT(*) BETWEEN 2 AND 104999 FROM t"));

        subtask.FailOver(replica);
        await subtask.RunUntilAsync(outcome => outcome is StepOutcome.Failed { Code: "AO-SRC-4612", IsPassing: true });
        await replica.ReplicateAsync(servers.Upstream);
        await replica.CatchUpAsync(servers.Upstream);
        await replica.PromoteAsync();
        await subtask.WriteAsync("DELETE FROM t WHERE id = 7");

        await subtask.AssertEqualAsync("SELECT COUNT(*), SUM(CRC32(id)) FROM t");
    }

    [Fact]
    public async Task Positions_of_another_server_are_refused_unless_they_mean_the_same()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await using var bare = new BareSource(subtask);
        LogPosition start = (await bare.CopyAsync()).Position;
        await subtask.WriteAsync("INSERT t VALUES (1); INSERT t VALUES (2); INSERT t VALUES (3)");
        LogPosition second = (await bare.RowsAsync(SourcePart.Log, start, 2))[1].End;
        LogPosition foreign = second with { Note = $"g1-{second.Note.Split('-')[1]}" };

        bare.Marks = [foreign];
        await bare.RowsAsync(SourcePart.Log, start, 3);
        await RefusedAsync(start with { Note = "f1" }, "another server_id");
        await RefusedAsync(second with { Note = "g1-00000000" }, "not the half-applied one");
        bare.Marks = [foreign with { Transaction = 3 }];
        await RefusedAsync(start, "other transactions before");

        async Task RefusedAsync(LogPosition position, string words) => Assert.Matches(
            $"AO-SRC-4611 .*{words}",
            (await Assert.ThrowsAsync<RunnerException>(() => bare.RowsAsync(SourcePart.Log, position, 1))).Message);
    }

    [Fact]
    public async Task A_position_of_version_0_2_gains_a_proof_and_one_by_file_notices_another_log()
    {
        await servers.Upstream.ExecuteAsync(Reset);
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await using var bare = new BareSource(subtask);
        LogPosition start = (await bare.CopyAsync()).Position;
        await subtask.WriteAsync("INSERT t VALUES (1); INSERT t VALUES (2)");
        string server = start.Note.Split('-')[0][1..];

        LogPosition byGtid = (await bare.RowsAsync(SourcePart.Log, start with { Note = $"g{server}" }, 1))[0].End;
        LogPosition byFile = (await bare.RowsAsync(SourcePart.Log, start with { Note = $"f{server}" }, 2))[1].End;

        Assert.Matches(@"^g\d+-\w{8}-t", byGtid.Note);
        Assert.Matches(@"^f\d+-\w{8}-o", byFile.Note);
        await bare.Source.DisposeAsync();
        await subtask.WriteAsync($"DO SLEEP(1); {Reset}; INSERT t SELECT n + 10 FROM {Subtask.Numbers(3)}");
        RunnerException refused =
            await Assert.ThrowsAsync<RunnerException>(() => bare.RowsAsync(SourcePart.Log, byFile, 1));
        Assert.Matches("AO-SRC-4611 .*log file 1 is not the one", refused.Message);
    }
}

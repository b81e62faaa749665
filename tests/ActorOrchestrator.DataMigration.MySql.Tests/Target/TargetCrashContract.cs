using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: a batch is there as a whole or not at all, wherever its worker dies or freezes, and old workers are fenced.
/// Method: a proxy cuts or holds the worker's connections at a chosen query; a successor compares with a model.
/// </summary>
[Collection(nameof(TargetServer))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class TargetCrashContract(ServerFixture fixture) : TargetScene(fixture)
{
    [Fact]
    public async Task Random_batches_on_four_connections_equal_the_model_without_a_second_attempt()
    {
        RandomUpstream upstream = await UpstreamAsync(1);
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();

        for (int round = 0; round < (TestRun.IsLong ? 300 : 5); round++)
        {
            await worker.WriteAsync(upstream.Next(1200));
            Assert.Equal(upstream.Tables.Select(table => table.Text), await StoredAsync(upstream));
        }

        Assert.False(proxy.HasRetried);
        Assert.Contains(proxy.Queries, sql => sql.Contains("lane=3", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_crash_at_any_query_leaves_the_rows_of_the_checkpoint()
    {
        RandomUpstream upstream = await UpstreamAsync(2);
        HashSet<bool> outcomes = [];
        foreach (Fate fate in new[] { Fate.CutBefore, Fate.CutAfter })
        {
            for (int commit = 1; commit <= 4; commit++)
            {
                outcomes.Add(await CrashAsync(upstream, commit, fate, "COMMIT") ?? true);
            }

            int query = (int)fate;
            while (await CrashAsync(upstream, query, fate, "") is not null)
            {
                query += TestRun.IsLong ? 1 : 9;
            }
        }

        Assert.Equal(2, outcomes.Count);
    }

    [Fact]
    public async Task A_successor_lets_foreign_keys_act_on_the_changes_of_a_lane_that_was_cut()
    {
        TestTable parent = await TableAsync("id INT PRIMARY KEY", name: "p");
        await SqlAsync("CREATE TABLE c (id INT, FOREIGN KEY (id) REFERENCES p (id) ON DELETE CASCADE)");
        await (await WorkerAsync()).WriteAsync(Thousand(parent));
        await SqlAsync("INSERT c SELECT * FROM p");
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        int commits = 0;
        proxy.OnQuery = sql =>
            Task.FromResult(
                sql is BatchWriter.Commit && Interlocked.Increment(ref commits) > 1 ? Fate.CutBefore : Fate.Pass);
        RowKind cascading = parent.Delete("1").Kind with { Cascades = true };

        await FailsAsync("AO-TGT-4701", "Retrying", () => worker.WriteAsync(
            Thousand(parent).Select(row => parent.Delete(row.Values[0]) with { Kind = cascading })));

        Assert.Equal("750", await RowsAsync("COUNT(*)", "c"));
        await WorkerAsync();
        Assert.Equal("0", await RowsAsync("COUNT(*)", "c"));
    }

    [Fact]
    public async Task A_crash_during_recovery_repeats_no_row()
    {
        TestTable table = await HalfCommittedAsync();

        for (int query = 1; ; query++)
        {
            await using var proxy = new CuttingProxy(Server);
            proxy.CutAt(query, Fate.CutAfter);
            if (await Record.ExceptionAsync(() => WorkerAsync(Root with { Port = proxy.Port })) is not { } failure)
            {
                break;
            }

            Assert.True(failure is RunnerException { IsPassing: true }, $"{failure}");
        }

        Assert.Equal("1000", await RowsAsync("COUNT(*)", table.Name.Table));
    }

    [Fact]
    public async Task A_task_that_starts_afresh_does_not_complete_its_former_batch()
    {
        await HalfCommittedAsync();
        await SqlAsync("TRUNCATE t");

        await (await WorkerAsync(change: config => config with { Life = 7 })).WriteAsync();
        await WorkerAsync();

        Assert.Equal("", await RowsAsync());
    }

    [Theory]
    [InlineData(0, "0")]
    [InlineData(1, "1000")]
    public async Task A_frozen_worker_neither_blocks_its_successor_nor_writes_later(int commits, string rows)
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY");
        (TestWorker old, CuttingProxy proxy) = await ProxiedAsync();
        var frozen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var thawed = new TaskCompletionSource<Fate>();
        proxy.OnQuery = sql =>
        {
            bool freezes = sql is BatchWriter.Commit && Interlocked.Decrement(ref commits) < 0;
            _ = freezes && frozen.TrySetResult();
            return freezes ? thawed.Task : Task.FromResult(Fate.Pass);
        };
        Task writing = old.WriteAsync(Thousand(table));
        await await Task.WhenAny(frozen.Task, writing);

        TestWorker next = await WorkerAsync();
        thawed.SetResult(Fate.Pass);

        await Assert.ThrowsAsync<RunnerException>(() => writing);
        await FailsAsync("AO-WRK-4231", "epoch 2", () => old.WriteAsync(table.Insert("-1")));
        Assert.Equal(rows, await RowsAsync("COUNT(*)"));
        await next.WriteAsync(table.Insert("-1"));
    }

    [Fact]
    public async Task The_epoch_fences_every_connection_that_is_still_open()
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY");
        TestWorker worker = await WorkerAsync();
        string mine = $"dm_meta.ao_checkpoint c JOIN dm_meta.ao_owner o ON c.subtask=o.subtask AND task='{Schema}'";

        await SqlAsync($"UPDATE {mine} SET c.epoch=9 WHERE lane>0");
        await worker.WriteAsync(Thousand(table));
        await SqlAsync($"UPDATE {mine} SET c.epoch=9, o.epoch=9");

        await FailsAsync("AO-WRK-4231", "epoch 9", () => worker.WriteAsync(table.Insert("-1")));
        Assert.Equal("0", await Server.ScalarAsync($"SELECT MAX(number) FROM {mine} WHERE lane>0"));
    }

    [Fact]
    public async Task Notes_are_stored_and_a_batch_counts_once()
    {
        TestWorker worker = await WorkerAsync();
        Assert.Same(Checkpoint.None, worker.Checkpoint);
        await worker.CommitAsync(worker.Next with { Notes = [new("", "'\\😀"), new("a", "1"), new("A", "2")] });
        DownstreamBatch batch = worker.Next with
        {
            Notes = [new("a", null), new("a ", "")],
            Rows = [(await TableAsync("id INT PRIMARY KEY")).Insert("1")],
        };

        await worker.CommitAsync(batch);

        await FailsAsync("AO-WRK-4232", "checkpoint 1", () => worker.CommitAsync(batch));
        Checkpoint read = (await WorkerAsync()).Checkpoint;
        Assert.Equal(2, read.Number);
        Assert.Equal(worker.Checkpoint.Notes, read.Notes);
    }

    [Fact]
    public async Task A_deadlock_is_retried()
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY, n INT");
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        await worker.WriteAsync(Enumerable.Range(1, 100).Select(id => table.Insert($"{id}|0")));
        await using MySqlConnection heavier = await Server.OpenAsync();
        await using var command = new MySqlCommand($"USE {Schema};BEGIN;UPDATE t SET n=7 WHERE id>=2", heavier);
        await command.ExecuteNonQueryAsync();

        Task writing = worker.WriteAsync(table.Update("1|0", "1|1"), table.Delete("2|0"));
        await UntilAsync("SELECT 1 FROM information_schema.INNODB_TRX WHERE trx_state='LOCK WAIT'");
        command.CommandText = "UPDATE t SET n=7 WHERE id=1;ROLLBACK";
        await command.ExecuteNonQueryAsync();
        await writing;

        Assert.True(proxy.HasRetried);
        Assert.Equal("99|1", await RowsAsync("COUNT(*),SUM(n)"));
    }

    [Fact]
    public async Task Lanes_that_wait_for_each_other_give_way_to_one_connection()
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY");
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        Task? altering = null;
        proxy.OnQuery = async sql =>
        {
            // The ALTER waits for another lane, this one waits behind it, and the commit waits for this one.
            if (sql.Contains("lane=3 AND epoch", StringComparison.Ordinal))
            {
                await UntilAsync("SELECT 1 FROM information_schema.INNODB_TRX WHERE trx_rows_modified>=250");
                altering = SqlAsync("ALTER TABLE t ADD n INT");
                await UntilAsync("SELECT 1 FROM information_schema.PROCESSLIST WHERE STATE LIKE '%metadata lock'");
            }

            return Fate.Pass;
        };

        await worker.WriteAsync(Thousand(table));
        await altering!;

        Assert.True(proxy.HasRetried);
        Assert.Equal("1000", await RowsAsync("COUNT(*)"));
    }

    private static IEnumerable<RowChange> Thousand(TestTable table) =>
        Enumerable.Range(0, 1000).Select(id => table.Insert($"{id}"));

    private async Task<TestTable> HalfCommittedAsync()
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY");
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        int commits = 0;
        proxy.OnQuery = sql =>
            Task.FromResult(
                sql is BatchWriter.Commit && Interlocked.Increment(ref commits) > 1 ? Fate.CutBefore : Fate.Pass);
        await FailsAsync("AO-TGT-4701", "Retrying", () => worker.WriteAsync(Thousand(table)));
        Assert.Equal("250", await RowsAsync("COUNT(*)"));
        return table;
    }

    /// <returns>Whether the batch was committed; null if it has fewer queries.</returns>
    private async Task<bool?> CrashAsync(RandomUpstream upstream, int query, Fate fate, string text)
    {
        string[] before = [.. upstream.Tables.Select(table => table.Text)];
        List<RowChange> rows = upstream.Next(1000);
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        long number = worker.Checkpoint.Number;
        proxy.CutAt(query, fate, text);

        Exception? failure = await Record.ExceptionAsync(() => worker.WriteAsync(rows));
        Assert.True(failure is null or RunnerException { IsPassing: true }, $"{failure}");
        TestWorker next = await WorkerAsync();
        bool isCommitted = next.Checkpoint.Number > number;
        if (!isCommitted)
        {
            Assert.NotNull(failure);
            Assert.Equal(before, await StoredAsync(upstream));
            await next.WriteAsync(rows);
        }

        Assert.Equal(upstream.Tables.Select(table => table.Text), await StoredAsync(upstream));
        return proxy.IsCut ? isCommitted : null;
    }

    private async Task<RandomUpstream> UpstreamAsync(int seed)
    {
        var upstream = new RandomUpstream(Schema, seed);
        await SqlAsync(string.Join(';', upstream.Tables.Select(model => model.Table.CreateSql)));
        return upstream;
    }

    private Task<string[]> StoredAsync(RandomUpstream upstream) =>
        Task.WhenAll(upstream.Tables.Select(model => RowsAsync("*", model.Table.Name.Table)));
}

using System.Globalization;
using ActorOrchestrator.Entities.Projections;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Simulation.Tests.Durable;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a read model equals the states after any fault, and no revision or state that it gets goes back.
/// Method: an <see cref="EntityCluster"/> in virtual time, with a projection that checks each change.
/// </summary>
public sealed class ProjectionTests
{
    private const string Name = ProjectedRows.Name;

    private readonly ProjectedRows _rows = new();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task It_follows_changes_and_deletions_through_failures_kills_and_compactions(int seed)
    {
        var random = new Random(seed);
        await using EntityCluster test = await _rows.StartAsync(members: 3);
        _rows.AfterApply = () => random.Next(20) == 0 ? throw new TimeoutException() : Task.CompletedTask;
        for (int step = 1; step <= 300; step++)
        {
            string id = $"e{random.Next(10)}";
            if (random.Next(8) == 0)
            {
                test.Run(client => client.DeleteAsync(id));
            }
            else
            {
                test.Call(id, $"{step:000}");
            }

            await test.WaitAsync(random.NextDouble() / 2);
            if (step % 40 == 0)
            {
                test.Cluster.Etcd.CompactAsAnotherClient();
            }

            if (step % 60 == 0)
            {
                await test.Cluster.KillAsync(test.Cluster.Members.First(one => one.IsRunning));
                await test.Cluster.AddMemberAsync();
            }
        }

        _rows.AfterApply = () => Task.CompletedTask;
        await test.WaitAsync(90);
        _rows.AssertEqualsStates(test);
        Assert.Empty(_rows.OlderStates);
    }

    [Theory]
    [InlineData("3.5.30")]
    [InlineData("3.4.23")]
    public async Task A_restart_continues_at_the_checkpoint_also_after_a_quiet_time_and_a_compaction(string version)
    {
        await using EntityCluster test = await _rows.StartAsync(etcd: new ModelEtcdOptions { Version = version });
        test.Call("a", "1");
        await test.WaitAsync(60);
        long quiet = test.Cluster.Etcd.Revision;
        await test.WaitAsync(60);
        test.Cluster.Etcd.CompactAsAnotherClient(quiet);

        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        test.Call("b", "1");
        await test.WaitAsync(5);

        _rows.AssertEqualsStates(test);
        Assert.Equal((1, 2), (_rows.Sweeps, _rows.Applied));
    }

    [Fact]
    public async Task A_deletion_that_a_compaction_has_hidden_is_swept()
    {
        await using EntityCluster test = await _rows.StartAsync();
        Assert.All(Enumerable.Range(0, 600), number => test.Call($"e{number}", "1"));
        await test.WaitAsync(2);
        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(Name, Name));
        await test.WaitAsync(2);
        test.Run(client => client.DeleteAsync("e1"));
        test.Call("e2", "2");
        test.Cluster.Etcd.CompactAsAnotherClient();

        test.Cluster.Time.Run(() => test.Jobs.ResumeAsync(Name, Name));
        await test.WaitAsync(5);

        _rows.AssertEqualsStates(test);
    }

    [Fact]
    public async Task After_a_restore_the_older_states_come_with_larger_revisions()
    {
        await using EntityCluster test = await _rows.StartAsync();
        test.Call("a", "1");
        await test.WaitAsync(15);
        long backup = test.Cluster.Etcd.Revision;
        Assert.All(Enumerable.Range(2, 200), number => test.Call(number < 100 ? "a" : "b", $"{number}"));
        await test.WaitAsync(2);
        await test.Cluster.KillAsync(test.Cluster.Members[0]);

        test.Cluster.Etcd.NewCluster(backup);
        await test.Cluster.AddMemberAsync();
        await test.WaitAsync(60);

        Assert.Equal("1", test.StateOf("a"));
        _rows.AssertEqualsStates(test);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_new_change_wins_over_its_row_after_a_restore_that_is_not_detected(bool isRestarted)
    {
        await using EntityCluster test = await _rows.StartAsync();
        test.Put("entity/restore", """{"v":1,"cluster":"0","raftLead":null,"held":false,"epochOffset":0}""");
        ProjectedRows.Seed(test, 1, "saved");
        await test.WaitAsync(15);
        long copy = test.Cluster.Etcd.Revision;
        Assert.All(Enumerable.Range(0, 500), _ => ProjectedRows.Seed(test, 1, "lost"));
        await test.WaitAsync(2);
        if (isRestarted)
        {
            await test.Cluster.KillAsync(test.Cluster.Members[0]);
        }

        test.Cluster.Etcd.RestoreBackup(copy);
        if (isRestarted)
        {
            await test.Cluster.AddMemberAsync();
        }

        ProjectedRows.Seed(test, 1, "new");
        await test.WaitAsync(60);

        _rows.AssertEqualsStates(test);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_rebuild_continues_after_a_deploy_and_gets_what_has_changed_meanwhile(bool isCompacted)
    {
        const int States = 4_000;
        await using EntityCluster test = await _rows.StartAsync();
        ProjectedRows.Seed(test, States);
        await test.WaitAsync(2);
        _rows.ById["stale"] = _rows.ById["e00000"];
        _rows.AfterApply = () => Task.Delay(TimeSpan.FromSeconds(1), test.Cluster.Time);
        ProjectedRows.Rebuild(test);
        await test.Cluster.RunUntilAsync(() => _rows.Applied >= States + 2_000);

        await test.Cluster.StopAsync(test.Cluster.Members[0]);
        int sweeps = _rows.Sweeps;
        test.Cluster.Etcd.Foreign(new ForeignWrite($"{Mailroom.Root}entity/state/logs/e00001", Value: null));
        ProjectedRows.Seed(test, 1, "2");
        if (isCompacted)
        {
            test.Cluster.Etcd.CompactAsAnotherClient();
        }

        await test.Cluster.AddMemberAsync();
        await test.WaitAsync(30);

        _rows.AssertEqualsStates(test);
        Assert.Equal((1, 2), (sweeps, _rows.Sweeps));
        Assert.Equal(isCompacted, _rows.Applied - (2 * States) > 1_000);
    }

    [Theory]
    [InlineData("false", 1)]
    [InlineData("true", 2)]
    public async Task A_checkpoint_of_release_0_6_0_is_continued_and_its_rebuild_begins_again(
        string isRebuilding, int sweeps)
    {
        await using EntityCluster test = await _rows.StartAsync();
        ProjectedRows.Pause(test);
        await test.WaitAsync(2);
        string revision = test.Cluster.Etcd.Revision.ToString(CultureInfo.InvariantCulture);
        test.Put("entity/projection/rows", """{"kind":"logs","epoch":0,"offset":1799574000000000}""");
        test.Put(
            "checkpoint/rows/rows",
            $$"""{"revision":{{revision}},"completeAt":"2027-01-10T09:40:00+00:00","isRebuilding":{{isRebuilding}}}""");
        test.Call("a", "1");

        ProjectedRows.Resume(test);
        await test.WaitAsync(5);

        _rows.AssertEqualsStates(test);
        Assert.Equal(sweeps, _rows.Sweeps);
        Assert.True(_rows.ById["a"].Revision > 1799574000000000);
    }

    [Fact]
    public async Task A_rebuild_repairs_a_damaged_read_model_and_resets_no_other_job()
    {
        await using EntityCluster test = await _rows.StartAsync();
        test.Call("a", "1");
        await test.WaitAsync(2);
        _rows.ById["stale"] = _rows.ById["a"];
        _rows.ById.Remove("a");

        test.Cluster.Time.Run(() => test.Client.RebuildProjectionAsync(Name));
        await test.WaitAsync(5);

        _rows.AssertEqualsStates(test);
        JobException refusal =
            Assert.Throws<JobException>(() => test.Cluster.Time.Run(() => test.Client.RebuildProjectionAsync("logs")));
        Assert.Equal(JobException.NotFoundCode, refusal.Code);
    }

    [Fact]
    public async Task A_projection_that_hangs_has_a_growing_lag_and_an_alert_until_it_has_caught_up()
    {
        await using EntityCluster test = await _rows.StartAsync();
        await test.WaitAsync(300);
        Assert.Empty(test.Summarize().Alerts);
        _rows.AfterApply = () => Task.Delay(TimeSpan.FromSeconds(100), test.Cluster.Time);
        test.Call("a", "1");

        await test.WaitAsync(90);
        JobSummary behind = test.Summarize();
        await test.WaitAsync(15);

        Assert.Equal("AO-JOB-0339", Assert.Single(behind.Alerts).Code);
        Assert.InRange(Assert.Single(behind.Projections!).At(test.Now).TotalSeconds, 105, 116);
        Assert.Empty(test.Summarize().Alerts);
    }

    [Fact]
    public void A_clock_that_is_behind_does_not_take_the_revisions_of_a_rebuild_back()
    {
        DateTimeOffset now = DateTimeOffset.UnixEpoch.AddYears(57);
        var first = ProjectionNumbering.ForStart(former: null, "a", epoch: 0, revision: 10, now);

        Assert.Equal(first, ProjectionNumbering.ForStart(first, "a", epoch: 0, revision: 20, now.AddHours(-1)));
    }
}

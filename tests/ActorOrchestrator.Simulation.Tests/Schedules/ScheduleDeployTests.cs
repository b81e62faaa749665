namespace ActorOrchestrator.Simulation.Tests.Schedules;

/// <summary>
/// Goal: a deploy that adds, changes or removes a schedule does what its code says.
/// Method: members with different schedules start and stop in virtual time.
/// </summary>
public sealed class ScheduleDeployTests : ScheduleFixture
{
    private static readonly TimeSpan Sweep = TimeSpan.FromMinutes(11);

    [Fact]
    public async Task An_old_process_that_restarts_during_a_deploy_does_not_bring_its_expression_back()
    {
        await using TestCluster cluster = await StartAsync(0, null);
        TestMember old = await AddAsync(cluster, o => o.AddSchedule("s", "0 7 * * *", NoteAsync));
        await AddAsync(cluster, o => o.AddSchedule("s", "0 9 * * *", NoteAsync));

        await cluster.StopAsync(old);
        await cluster.RestartAsync(old);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(2));

        Assert.Equal([Start.AddHours(9), Start.AddHours(33)], Runs.Select(run => run.DueAt));
        Assert.Equal("0 9 * * *", Assert.Single(await Schedules.ListAsync()).Expression);
    }

    [Fact]
    public async Task A_new_schedule_runs_only_on_a_process_that_has_it()
    {
        await using TestCluster cluster = await StartAsync(2, AddOther);

        TestMember added = await AddAsync(cluster, o => o.AddSchedule("s", "@daily", NoteAsync));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(1));

        Assert.Equal(added.Name, Assert.Single((await StatusAsync()).History).Member);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_removed_schedule_is_quiet_and_is_deleted_after_seven_days_despite_restarts(bool isPaused)
    {
        await using TestCluster cluster = await StartAsync(0, null);
        TestMember old = await AddAsync(cluster, o => o.AddSchedule("s", "@hourly", NoteAsync));
        await (isPaused ? Schedules.PauseAsync("s") : Task.CompletedTask);
        TestMember next = await AddAsync(cluster, AddOther);

        await cluster.StopAsync(old);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(6.9));
        await cluster.StopAsync(next);
        await cluster.RestartAsync(next);
        await cluster.AdvanceAsync(Sweep);

        ScheduleStatus removed = await StatusAsync();
        Assert.Equal((true, null), (removed.IsRemoved, removed.NextRunAt));
        Assert.Equal("simulated no longer has this schedule; it is deleted after 2000-01-08", removed.Reason);
        Assert.Empty(next.Process.Setting.Jobs.Troubles);
        await Assert.ThrowsAsync<JobException>(() => Schedules.RunNowAsync("s"));

        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(0.1));
        await cluster.AdvanceAsync(Sweep);

        Assert.Empty(KeysOf("s"));
        Assert.Empty(Runs);
        Assert.Empty(next.Process.Setting.Jobs.Troubles);
    }

    [Fact]
    public async Task A_rollback_brings_a_removed_schedule_back_with_its_history_even_after_a_long_outage()
    {
        await using TestCluster cluster = await StartAsync(0, null);
        TestMember old = await AddAsync(cluster, o => o.AddSchedule("s", "@daily", NoteAsync));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(1));
        TestMember next = await AddAsync(cluster, AddOther);
        await cluster.StopAsync(old);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        Assert.True((await StatusAsync()).IsRemoved);
        await cluster.StopAsync(next);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(10));

        await cluster.RestartAsync(next);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));
        await cluster.RestartAsync(old);
        await cluster.AdvanceAsync(Sweep);

        ScheduleStatus back = await StatusAsync();
        Assert.Equal((false, JobState.Running), (back.IsRemoved, back.State));
        Assert.Equal([11, 2, 1], back.History.Select(run => (run.DueAt - Start).Days));
    }

    [Theory]
    [InlineData("reports", "2")]
    [InlineData("simulated", "1")]
    public async Task A_schedule_whose_program_or_role_is_down_waits_with_an_alert(string program, string webBuild)
    {
        await using TestCluster cluster = await StartAsync(0, null);
        TestMember reports = await AddAsync(cluster, o =>
        {
            (o.AddSchedule("s", "@hourly", NoteAsync).Program, o.Build) = (program, "1");
        });
        TestMember web = await AddAsync(cluster, o =>
        {
            AddOther(o);
            o.Build = webBuild;
        });

        await cluster.StopAsync(reports);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(8));
        await cluster.AdvanceAsync(Sweep);

        Assert.True(await StatusAsync() is { State: JobState.Waiting, IsRemoved: false });
        Assert.Equal("no running process has this schedule", (await StatusAsync()).Reason);
        Assert.Equal("AO-JOB-0313", Assert.Single(web.Process.Setting.Jobs.Troubles).Code);
    }

    [Fact]
    public async Task A_process_that_returns_under_its_name_without_a_schedule_does_not_fail()
    {
        await using TestCluster cluster = await StartAsync(0, null);
        TestMember member = await AddAsync(cluster, o => o.AddSchedule("s", "@hourly", NoteAsync));

        await cluster.RestartAsync(member, AddOther);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));

        Assert.True(await StatusAsync() is { IsRemoved: true, Member: null });
        Assert.DoesNotContain(cluster.Log, line => line.EventId == 302);
    }

    private static void AddOther(OrchestratorOptions options) =>
        options.AddSchedule("other", "@yearly", (_, _) => Task.CompletedTask);

    private static async Task<TestMember> AddAsync(TestCluster cluster, Action<OrchestratorOptions> configure)
    {
        TestMember member = await cluster.AddMemberAsync(configure);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(3));
        return member;
    }
}

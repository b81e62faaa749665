using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Simulation.Tests.Schedules;

/// <summary>
/// Goal: a deploy that adds, changes or removes a schedule does what its code says.
/// Method: members with different schedules start and stop in virtual time.
/// </summary>
public sealed class ScheduleDeployTests : ScheduleFixture
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(30);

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
    public async Task RemoveSchedule_alone_deletes_a_schedule_when_its_last_process_has_stopped(bool isPaused)
    {
        await using TestCluster cluster = await StartAsync(0, null);
        TestMember old = await AddAsync(cluster, o => o.AddSchedule("s", "@hourly", NoteAsync));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));
        TestMember next = await AddAsync(cluster, o => o.RemoveSchedule("s").RemoveSchedule("never-added"));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));
        Assert.Equal(2, (await StatusAsync()).History.Length);
        await (isPaused ? Schedules.PauseAsync("s") : Task.CompletedTask);

        await cluster.StopAsync(old);
        await cluster.AdvanceAsync(Moment);

        Assert.Empty(KeysOf("s"));
        Assert.Empty(next.Process.Setting.Jobs.Troubles);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_removed_schedule_runs_again_when_an_old_process_returns(bool isRestarted)
    {
        await using TestCluster cluster = await StartAsync(0, null);
        await AddAsync(cluster, o => o.RemoveSchedule("s"));
        TestMember old = await AddAsync(cluster, o => o.AddSchedule("s", "@hourly", NoteAsync));
        await (isRestarted ? cluster.KillAsync(old) : cluster.IsolateAsync(old));
        await cluster.AdvanceAsync(Moment);
        Assert.Empty(KeysOf("s"));

        await (isRestarted ? cluster.RestartAsync(old) : cluster.HealAsync(old));
        await cluster.AdvanceAsync(Moment);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));

        Assert.Single(Runs);
    }

    [Theory]
    [InlineData("s", "both added and removed")]
    [InlineData("", "the name is not usable")]
    public async Task A_bad_removal_is_refused_at_startup(string name, string why)
    {
        var refusal = await Assert.ThrowsAsync<OptionsValidationException>(
            () => StartAsync(1, o => o.AddSchedule("s", "@daily", NoteAsync).RemoveSchedule(name)));

        Assert.Contains(why, Assert.Single(refusal.Failures), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_schedule_that_a_new_build_lacks_waits_with_an_alert_and_keeps_its_history()
    {
        await using TestCluster cluster = await StartAsync(0, null);
        TestMember old = await AddAsync(cluster, o => o.AddSchedule("s", "@hourly", NoteAsync).Advanced.BuildId = "1");
        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));
        TestMember next = await AddAsync(cluster, AddOther);

        await cluster.StopAsync(old);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(30));
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(11));

        Assert.True(await StatusAsync() is { State: JobState.Waiting, History.Length: 1 });
        Assert.Contains("RemoveSchedule", (await StatusAsync()).Reason, StringComparison.Ordinal);
        Assert.Equal("AO-JOB-0313", Assert.Single(next.Process.Setting.Jobs.Troubles).Code);
    }

    [Theory]
    [InlineData("cancels")]
    [InlineData("throws")]
    [InlineData("returns")]
    public async Task A_long_run_that_obeys_its_token_is_handed_over_cleanly(string how)
    {
        await using TestCluster cluster = await StartAsync(
            2, o => o.AddSchedule("s", "1 0 * * *", RunAsync, configure: s => s.MaxAttempts = 1));
        await cluster.RunUntilAsync(() => Runs.Count == 1);

        Task<IDrainReply> drained = (await OwnerAsync()).Send(new OrchestratorProtocol.Drain());
        await cluster.RunUntilAsync(() => drained.IsCompleted && Runs.Count == 2);

        Assert.IsType<OrchestratorProtocol.Drained>(await drained);
        ScheduleStatus status = await StatusAsync();
        Assert.Equal((Runs[0].DueAt, 2, null), (status.RunDueAt, status.Attempt, status.FailingSince));
        Assert.Empty(status.History);
        Assert.DoesNotContain(cluster.Log, line => line.Level >= LogLevel.Warning);

        async Task RunAsync(ScheduledRun run, CancellationToken cancel)
        {
            Exception? cancelled = await Record.ExceptionAsync(() => Taking(3_600)(run, cancel));
            if (how is not "returns")
            {
                throw how is "cancels" ? cancelled! : new IOException("The query was aborted.");
            }
        }
    }

    [Fact]
    public async Task A_process_that_returns_under_its_name_without_a_schedule_does_not_fail()
    {
        await using TestCluster cluster = await StartAsync(0, null);
        TestMember member = await AddAsync(cluster, o => o.AddSchedule("s", "@hourly", NoteAsync));

        await cluster.RestartAsync(member, AddOther);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));

        Assert.True(await StatusAsync() is { State: JobState.Waiting, Member: null });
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

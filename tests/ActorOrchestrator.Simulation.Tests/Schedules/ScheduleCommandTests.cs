using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Simulation.Tests.Schedules;

/// <summary>
/// Goal: each command of a run's successful attempt reaches its job once and in order, however many there are.
/// Method: jobs that append their commands to their checkpoints, in virtual time.
/// </summary>
public sealed class ScheduleCommandTests : ScheduleFixture
{
    [Fact]
    public Task Through_faults_the_jobs_get_the_commands_of_exactly_one_attempt() => Seeds.ForEachAsync(2, async seed =>
    {
        await using TestCluster cluster = await StartAsync(3, o => Configure(o, jobs: 40, Send), seed);
        await cluster.RunUntilAsync(() => Staged() >= 300);
        await FailOwnerAsync(isKilled: true);
        await cluster.RunUntilAsync(() => KeysOf("s").Any(key => key.EndsWith("/end", StringComparison.Ordinal)));
        await cluster.RunUntilAsync(() => Staged() < 200 - (seed * 19 % 150));
        await FailOwnerAsync(isKilled: seed % 2 == 0);
        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(10));

        Assert.Equal(2, Assert.Single((await StatusAsync()).History).Attempts);
        for (int job = 0; job < 40; job++)
        {
            Assert.Equal("2.0 2.1 2.2 2.3 2.4 2.5 ", await ReceivedAsync(cluster, job));
        }

        Assert.Equal(0, Staged());

        async Task FailOwnerAsync(bool isKilled)
        {
            TestMember owner = await OwnerAsync();
            await (isKilled ? cluster.KillAsync(owner) : cluster.StopAsync(owner));
        }

        static void Send(ScheduledRun run)
        {
            for (int i = 0; i < (run.Attempt == 1 ? 2_000 : 240); i++)
            {
                run.Enqueue("customers", $"c{(i + run.Attempt) % 40}", $"{run.Attempt}.{i / 40}");
            }
        }
    });

    [Theory]
    [InlineData(3)]
    [InlineData(30)]
    public async Task A_full_inbox_holds_up_neither_other_jobs_nor_later_runs_and_gets_its_commands_later(int count)
    {
        await using TestCluster cluster = await StartAsync(1, o => Configure(o, count, ToEach(count), inboxLimit: 1));
        await cluster.Members[0].Jobs<int>().PauseAsync("c1");

        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(4.5));
        await cluster.RestartAsync(cluster.Members[0]);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));

        Assert.Equal("0 1 2 3 4 ", await ReceivedAsync(cluster, count - 1));
        string? alert = ScheduleAlerts.FailureOf(await StatusAsync())?.Text;
        Assert.Contains("3 unsent commands: AO-JOB-0330  The inbox of customers/c1", alert, StringComparison.Ordinal);
        Assert.Equal(3 * "\"2\"".Length, (await StatusAsync()).UnsentBytes);

        await cluster.Members[0].Jobs<int>().ResumeAsync("c1");
        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(25));

        Assert.Equal("0 1 2 3 4 ", await ReceivedAsync(cluster, 1));
        Assert.Null(ScheduleAlerts.FailureOf(await StatusAsync()));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(30)]
    public async Task The_command_for_a_deleted_job_is_reported_and_the_others_are_sent(int count)
    {
        await using TestCluster cluster = await StartAsync(1, o => Configure(o, count, ToEach(count)));
        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(5));
        await cluster.Members[0].Jobs<int>().DeleteAsync("c1");

        await cluster.AdvanceCalendarAsync(TimeSpan.FromHours(1));

        Assert.Equal(("0 1 ", "0 1 "), (await ReceivedAsync(cluster, 0), await ReceivedAsync(cluster, count - 1)));
        ScheduleStatus status = await StatusAsync();
        Assert.Equal([1, 0], status.History.Select(run => run.DroppedCommands));
        Assert.Contains("customers/c1", ScheduleAlerts.FailureOf(status)?.Text, StringComparison.Ordinal);
        Assert.Equal([321, 321, 329], cluster.Log.Select(line => line.EventId).Where(id => id is 321 or 329));

        await Schedules.DeleteAsync("s", cluster.Time, TimeSpan.FromMinutes(1));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.Empty(KeysOf("s"));
    }

    [Fact]
    public async Task Commands_of_the_largest_size_are_sent()
    {
        string large = new('x', 65_534);
        await using TestCluster cluster = await StartAsync(1, o => Configure(o, jobs: 30, ToEach(30, large)));

        await cluster.AdvanceCalendarAsync(TimeSpan.FromMinutes(5));

        Assert.Equal($"{large} ", await ReceivedAsync(cluster, 29));
    }

    [Theory]
    [InlineData(1, 250_000)]
    [InlineData(65_534, 1_024)]
    [InlineData(65_535, 0)]
    public async Task The_call_that_exceeds_a_limit_throws_and_the_failed_attempt_sends_nothing(int size, int allowed)
    {
        int accepted = 0;
        await using TestCluster cluster = await StartAsync(1, o => Configure(o, jobs: 1, run =>
        {
            for (; accepted <= allowed; accepted++)
            {
                run.Enqueue("customers", "c0", new string('x', size));
            }

            throw new InvalidOperationException("Nothing was refused.");
        }));

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(62));

        Assert.Contains("AO-JOB-0302", (await StatusAsync()).Reason, StringComparison.Ordinal);
        Assert.Equal((allowed, 0, null), (accepted, Staged(), await ReceivedAsync(cluster, 0)));
    }

    private static Action<ScheduledRun> ToEach(int jobs, string? command = null) => run =>
    {
        for (int job = 0; job < jobs; job++)
        {
            run.Enqueue("customers", $"c{job}", command ?? $"{run.DueAt.Hour}");
        }
    };

    private static void Configure(OrchestratorOptions options, int jobs, Action<ScheduledRun> send, int inboxLimit = 99)
    {
        options.AddMessage<string>().AddJobs<int, string>("customers", AppendAsync, kind =>
        {
            kind.InboxLimit = inboxLimit;
            for (int job = 0; job < jobs; job++)
            {
                kind.Declare($"c{job}", 0);
            }
        });
        options.AddSchedule("s", "1 * * * *", (run, _) =>
        {
            send(run);
            return Task.CompletedTask;
        });
    }

    private static async Task AppendAsync(IJob<int, string> job)
    {
        while (await job.ReceiveAsync() is { } delivery)
        {
            await job.SaveAsync($"{job.LastCheckpoint}{delivery.Message} ", acknowledge: delivery);
        }
    }

    private static async Task<string?> ReceivedAsync(TestCluster cluster, int job)
    {
        IJobs<int> jobs = cluster.Members.First(member => member.IsRunning).Jobs<int>();
        return (await jobs.GetStatusAsync($"c{job}"))!.Checkpoint?.Trim('"');
    }

    private int Staged() => KeysOf("s").Count(key => key.Contains("outbox/ao.schedules/s/0", StringComparison.Ordinal));
}

using ActorOrchestrator;
using ActorOrchestrator.Testing.Clusters;

namespace Cron.Tests;

/// <summary>
/// Goal: no run is lost or early, and only one that was cut short is repeated.
/// Method: three processes in virtual time, whose runs take five seconds.
/// </summary>
public sealed class SchedulerTests
{
    private static readonly Schedule EveryMinute = new(TimeSpan.FromMinutes(1));
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    private readonly List<(Run Run, DateTimeOffset At)> _begun = [];
    private TestCluster _cluster = null!;
    private int _failures;

    private IEnumerable<long> Numbers => _begun.Select(one => one.Run.Number);

    private IJobs<Schedule> Jobs => _cluster.Members.First(member => member.IsRunning).Jobs<Schedule>();

    [Fact]
    public async Task A_run_whose_process_dies_is_done_again_with_the_same_due_time()
    {
        await using TestCluster cluster = await StartAsync(EveryMinute);

        await RunUntilBegunAsync(1);
        await cluster.KillAsync(await OwnerAsync());
        await RunUntilBegunAsync(3);
        await cluster.LoseSessionAsync(await OwnerAsync());
        await RunUntilBegunAsync(4);

        Assert.Equal([1, 1, 2, 3, 3, 4], Numbers);
        DateTimeOffset first = _begun[0].Run.Due;
        Assert.All(_begun, one => Assert.Equal(first + ((one.Run.Number - 1) * EveryMinute.Every), one.Run.Due));
        Assert.All(_begun, one => Assert.True(one.At >= one.Run.Due));
    }

    [Fact]
    public async Task An_orderly_stop_in_the_middle_of_a_run_repeats_none()
    {
        await using TestCluster cluster = await StartAsync(EveryMinute);

        await RunUntilBegunAsync(2);
        await cluster.StopAsync(await OwnerAsync());
        await RunUntilBegunAsync(3);

        Assert.Equal([1, 2, 3], Numbers);
    }

    [Fact]
    public async Task Runs_that_nobody_could_do_in_time_are_done_late()
    {
        await using TestCluster cluster = await StartAsync(EveryMinute);
        await RunUntilBegunAsync(1);

        await Jobs.PauseAsync("backup");
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(3));
        await Jobs.ResumeAsync("backup");
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));

        Assert.Equal([1, 2, 3, 4], Numbers);
    }

    [Fact]
    public async Task Work_that_fails_is_tried_again()
    {
        _failures = 2;
        await using TestCluster cluster = await StartAsync(EveryMinute);

        await RunUntilBegunAsync(2);

        Assert.Equal([1, 1, 1, 2], Numbers);
    }

    [Fact]
    public async Task A_schedule_without_a_pause_runs_nothing_and_says_why()
    {
        await using TestCluster cluster = await StartAsync(new Schedule(TimeSpan.Zero));

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));

        Assert.Empty(_begun);
        Assert.Contains("Every", (await Jobs.GetStatusAsync("backup"))!.LastError, StringComparison.Ordinal);
    }

    private async Task<TestCluster> StartAsync(Schedule schedule)
    {
        _cluster = await TestCluster.StartAsync(members: 3, seed: 42, options =>
            options.AddJobs<Schedule, Run>("schedules", new Scheduler(WorkAsync).FollowAsync));
        await Jobs.PutAsync("backup", schedule);
        return _cluster;
    }

    private Task WorkAsync(string job, Run run, CancellationToken cancel)
    {
        _begun.Add((run, _cluster.Time.GetUtcNow()));
        return _failures-- > 0
            ? Task.FromException(new IOException("The disk is full."))
            : Task.Delay(TimeSpan.FromSeconds(5), _cluster.Time, cancel);
    }

    private Task RunUntilBegunAsync(long number) => _cluster.RunUntilAsync(() => Numbers.Contains(number), Limit);

    private async Task<TestMember> OwnerAsync()
    {
        JobStatus? status = await Jobs.GetStatusAsync("backup");
        return _cluster.Members.Single(member => member.Name.Equals(status!.Member, StringComparison.Ordinal));
    }
}

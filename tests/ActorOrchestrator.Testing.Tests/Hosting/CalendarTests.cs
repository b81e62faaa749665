using System.Collections.Concurrent;
using ActorOrchestrator.Testing.Clusters;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: a test passes months of reminders and schedules, and each of them is handled at its time.
/// Method: AdvanceCalendarAsync of <see cref="TestHosts"/> and of <see cref="TestCluster"/>.
/// </summary>
public sealed class CalendarTests
{
    private readonly ConcurrentQueue<DateTimeOffset> _bills = new();

    [Fact]
    public async Task Actors_get_a_year_of_reminders_through_a_failover()
    {
        await using var hosts = new TestHosts(services => services.AddActorOrchestrator("shop", o => AddBilling(o)
            .UseEtcd("http://etcd:2379")
            .AddJobs<Subscription, string, long>("subscriptions", jobs => jobs.Declare("ann", "Ann"))));
        await hosts.StartAsync("a", "b");
        await hosts.WhereIsAsync("main");
        IJobs<string> subscriptions = hosts["a"].Services.GetRequiredService<IJobs<string>>();

        await subscriptions.EnqueueAsync("ann", new Subscribe(900));
        await hosts.AdvanceCalendarAsync(TimeSpan.FromDays(100));
        await hosts.KillAsync(await hosts.WhereIsAsync("ann"));
        await hosts.AdvanceCalendarAsync(TimeSpan.FromDays(265));

        Assert.Equal(Enumerable.Range(0, 13).Select(month => 30 * month), DaysOfBills());
    }

    [Fact]
    public async Task Hosts_run_a_month_of_a_schedule_with_a_scope_for_each_run()
    {
        var journal = new Journal();
        await using var hosts = new TestHosts(services => services.AddSingleton(journal).AddScoped<Connection>()
            .AddActorOrchestrator("shop", o => o.UseEtcd("http://etcd:2379").AddSchedule<Report>("report", "@daily")));
        await hosts.StartAsync("a", "b");
        ScheduleClient schedules = hosts["b"].Services.GetRequiredService<ScheduleClient>();
        TimeSpan untilNoonTomorrow = TimeSpan.FromHours(36) - hosts.Time.GetUtcNow().TimeOfDay;
        await hosts.AdvanceCalendarAsync(untilNoonTomorrow);
        journal.Clear();

        await hosts.AdvanceCalendarAsync(TimeSpan.FromDays(15));
        await hosts.KillAsync(hosts["a"]);
        await hosts.AdvanceCalendarAsync(TimeSpan.FromDays(15));
        await schedules.RunNowAsync("report");
        await hosts.AdvanceCalendarAsync(TimeSpan.Zero);

        string[] run = ["open", "run", "dispose", "close"];
        Assert.Equal(Enumerable.Repeat(run, 31).SelectMany(steps => steps), journal);
        ScheduleClient named = hosts["b"].Services.GetRequiredKeyedService<ScheduleClient>("shop");
        Assert.True((await named.ListAsync())[0].History[0] is { IsManual: true, Member: "b" });
        Assert.Equal(hosts.Time.GetUtcNow().Date, (await named.ListAsync())[0].History[0].DueAt.Date);
    }

    [Fact]
    public async Task A_host_does_not_start_with_a_bad_schedule()
    {
        await using var hosts = new TestHosts(services => services.AddActorOrchestrator("shop", o => o
            .UseEtcd("http://etcd:2379").AddSchedule<Report>("report", "0 25 * * *")));

        var refusal = await Assert.ThrowsAsync<OptionsValidationException>(() => hosts.StartAsync("a"));

        Assert.Contains("AO-CFG-0001  The schedule \"report\"", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_clock_of_the_test_stays_and_cannot_be_advanced()
    {
        await using var hosts = new TestHosts(services => services.AddSingleton<TimeProvider, OwnClock>()
            .AddActorOrchestrator("shop", o => AddBilling(o).UseEtcd("http://etcd:2379")));
        await hosts.StartAsync("a");

        Assert.IsType<OwnClock>(hosts["a"].Services.GetRequiredService<TimeProvider>());
        await Assert.ThrowsAsync<InvalidOperationException>(() => hosts.AdvanceCalendarAsync(TimeSpan.FromDays(1)));
    }

    [Fact]
    public async Task A_cluster_handles_what_is_due_up_to_the_end_and_passes_over_a_paused_job()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(configure: o => AddBilling(o));
        IJobs<int> ledgers = cluster.Members[0].Jobs<int>();
        DateTimeOffset start = cluster.Time.GetUtcNow();
        await ledgers.PutAsync("paused", 0);
        await ledgers.PauseAsync("paused");
        await ledgers.ScheduleAsync("paused", "never", new Bill(1), start.AddDays(1));
        foreach (int day in new[] { 20, 3, 10, 0 })
        {
            await ledgers.ScheduleAsync("main", $"{day}", new Bill(1), start.AddDays(day));
        }

        await cluster.AdvanceCalendarAsync(start.AddDays(10) - cluster.Time.GetUtcNow());

        Assert.Equal([0, 3, 10], DaysOfBills());
        Assert.InRange(cluster.Time.GetUtcNow(), start.AddDays(10), start.AddDays(10).AddSeconds(1));
    }

    [Fact]
    public async Task A_failing_command_reaches_its_dead_letter_through_long_delays()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddJobs<int>(
            "ledgers",
            async job => throw new InvalidOperationException($"{await job.ReceiveAsync()}"),
            jobs => (jobs.Declare("main", 0).RedeliveryDelay, jobs.MaxDeliveries) = (TimeSpan.FromHours(1), 72))
            .AddMessage<Bill>());
        IJobs<int> ledgers = cluster.Members[0].Jobs<int>();
        await ledgers.EnqueueAsync("main", new Bill(1));

        await cluster.AdvanceCalendarAsync(TimeSpan.FromDays(4));

        Assert.Equal(1, (await ledgers.GetInboxAsync("main"))!.DeadLetters);
    }

    [Fact]
    public async Task A_run_that_hangs_ends_the_call_and_is_named()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(1, configure: o => o.AddSchedule(
            "stuck", "@daily", (run, cancel) => Task.Delay(Timeout.InfiniteTimeSpan, run.Time, cancel)));

        var late = await Assert.ThrowsAsync<TimeoutException>(
            () => cluster.AdvanceCalendarAsync(TimeSpan.FromDays(30), limit: TimeSpan.FromMinutes(1)));

        Assert.Contains("the run of the schedule stuck ends", late.Message, StringComparison.Ordinal);
    }

    private IEnumerable<int> DaysOfBills() => _bills.Select(at => (int)Math.Round((at - _bills.First()).TotalDays));

    private OrchestratorOptions AddBilling(OrchestratorOptions options) => options
        .AddMessage<Subscribe>().AddMessage<Renew>().AddMessage<Bill>()
        .AddJobs<int>("ledgers", KeepLedgerAsync, jobs => jobs.Declare("main", 0));

    private async Task KeepLedgerAsync(IJob<int> job)
    {
        while (await job.ReceiveAsync() is { } bill)
        {
            _bills.Enqueue(job.Time.GetUtcNow());
            await job.AcknowledgeAsync(bill);
        }
    }

    internal sealed class OwnClock : TimeProvider;

    internal sealed class Connection : IDisposable
    {
        public Connection(Journal journal) => (Journal = journal).Enqueue("open");

        public Journal Journal { get; }

        public void Dispose() => Journal.Enqueue("close");
    }

    internal sealed class Report(Connection connection) : IScheduledTask, IDisposable
    {
        public Task RunAsync(ScheduledRun run, CancellationToken cancel)
        {
            connection.Journal.Enqueue("run");
            return Task.CompletedTask;
        }

        public void Dispose() => connection.Journal.Enqueue("dispose");
    }
}

using ActorOrchestrator.Etcd;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>
/// Goal: faults in <see cref="TestHosts"/> have the order of real ones, and wait for no lease and no pace.
/// Method: sessions last an hour, and a second one is opened after ten minutes; what waited for these would time out.
/// </summary>
public sealed class TestHostsTests
{
    private readonly Journal _journal = new();

    [Theory]
    [InlineData("stop", 3)]
    [InlineData("kill", 2)]
    [InlineData("cut", 2)]
    public async Task A_job_goes_on_elsewhere_and_only_a_stop_saves_its_last_step(string fault, long next)
    {
        await using TestHosts hosts = Hosts(AddCounters);
        TestHost first = await StartWithJobAsync(hosts);
        foreach (string order in new[] { "count", "save", "count" })
        {
            await Jobs(first).AskAsync<long>("job", order);
        }

        await (fault switch
        {
            "stop" => hosts.StopAsync(first),
            "kill" => hosts.KillAsync(first),
            _ => hosts.CutOffAsync(first),
        });

        TestHost second = await hosts.WhereIsAsync("job");
        Assert.Equal(next, await Jobs(second).AskAsync<long>("job", "count"));
        Assert.Equal(["starts on a", "ends on a", "starts on b"], _journal);
        Assert.Same(second, await hosts.LeaderAsync());
        Assert.Equal("b", await second.Services.GetRequiredService<IRequiredActor<Echo>>().ActorRef.Ask<string>("?"));
        Assert.Equal(fault is "cut", first.IsRunning);
    }

    [Fact]
    public async Task The_lease_of_a_victim_stays_until_its_job_has_ended()
    {
        TaskCompletionSource release = new(TaskCreationOptions.RunContinuationsAsynchronously);
        IJob? running = null;
        await using TestHosts hosts = Hosts(o => o.AddJobs<string>("slow", job =>
        {
            running = job;
            return release.Task;
        }));
        TestHost first = await StartWithJobAsync(hosts);
        await hosts.UntilAsync(() => running is not null);
        IJob victim = running!;

        hosts.Timeout = TimeSpan.FromMilliseconds(200);
        Exception? late = await Record.ExceptionAsync(() => hosts.KillAsync(first));
        hosts.Timeout = RealTime.Patience;
        (bool wasHeld, JobStatus? status) = (victim.IsHeld, await Jobs(hosts["b"]).GetStatusAsync("job"));
        release.SetResult();

        Assert.Contains("IJob.Lost", Assert.IsType<TimeoutException>(late).Message, StringComparison.Ordinal);
        Assert.False(wasHeld);
        Assert.Equal(victim.Token, status!.Token);
        await hosts.KillAsync(first);
    }

    [Fact]
    public async Task Sessions_can_expire_again_and_again_and_each_has_a_larger_token()
    {
        await using TestHosts hosts = Hosts(AddCounters);
        await hosts.StartAsync("a");
        await Jobs(hosts["a"]).PutAsync("job", "value");
        long token = 0;
        for (int round = 0; round < 5; round++)
        {
            TestHost host = await hosts.WhereIsAsync("job");
            long before = token;
            token = (await Jobs(host).GetStatusAsync("job"))!.Token;
            Assert.True(token > before);
            await hosts.ExpireSessionAsync(host);
        }
    }

    [Fact]
    public async Task A_host_that_is_healed_or_started_again_takes_jobs()
    {
        await using TestHosts hosts = Hosts(AddCounters);
        TestHost first = await StartWithJobAsync(hosts);
        await hosts.CutOffAsync(first);
        TestHost second = await hosts.WhereIsAsync("job");

        await hosts.HealAsync(first);
        await hosts.KillAsync(second);
        Assert.Same(first, await hosts.WhereIsAsync("job"));
        await hosts.StartAsync("b");
        await hosts.KillAsync(first);

        Assert.Same(hosts["b"], await hosts.WhereIsAsync("job"));
        Assert.Throws<InvalidOperationException>(() => second.Services);
        await Assert.ThrowsAsync<ArgumentException>(() => hosts.KillAsync(second));
        await Assert.ThrowsAsync<ArgumentException>(() => hosts.StartAsync("b"));
    }

    [Fact]
    public async Task A_drain_that_is_cut_off_leaves_the_exit_code_alone()
    {
        await using TestHosts hosts = Hosts(o => o.AddJobs<string>(
            "deaf", job => Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Lost),
            jobs => jobs.StopTimeout = TimeSpan.FromMilliseconds(1)));
        TestHost first = await StartWithJobAsync(hosts);

        await hosts.StopAsync(first);

        Assert.Equal(0, Environment.ExitCode);
    }

    [Fact]
    public async Task A_wait_that_fails_says_what_the_job_has_thrown()
    {
        await using TestHosts hosts = Hosts(o => o.AddJobs<string>(
            "failing", _ => throw new FormatException("no such tenant"),
            jobs => jobs.RestartDelay = RealTime.Patience));
        await hosts.StartAsync("a");
        await Jobs(hosts["a"]).PutAsync("job", "value");
        await hosts.UntilAsync(async () =>
            await Jobs(hosts["a"]).GetStatusAsync("job") is { State: JobState.Retrying });

        hosts.Timeout = TimeSpan.FromMilliseconds(50);
        Exception? late = await Record.ExceptionAsync(() => hosts.WhereIsAsync("job"));
        hosts.Timeout = RealTime.Patience;

        Assert.Matches(
            "(?s)a host runs the job job.*a runs: app leads.*FormatException: no such tenant",
            Assert.IsType<TimeoutException>(late).Message);
    }

    [Fact]
    public async Task An_orchestrator_of_Akka_Hosting_and_the_containers_client_use_the_etcd_in_memory()
    {
        await using var hosts = new TestHosts(services => services
            .AddSingleton(_journal).AddSingleton<IEtcdClient>(_ => throw new NotSupportedException())
            .AddOrchestrators().AddAkka("app", akka => akka.WithOrchestrator("app", AddCounters)));
        TestHost first = await StartWithJobAsync(hosts);

        await first.Services.GetRequiredService<IEtcdClient>().Kv.PutAsync("/key", "value");
        await hosts.KillAsync(first);

        Assert.Equal("b", (await hosts.WhereIsAsync("job")).Name);
        Assert.NotNull(await hosts.Etcd.Kv.GetAsync("/key"));
    }

    [Fact]
    public async Task A_host_without_an_orchestrator_says_what_to_type()
    {
        await using var hosts = new TestHosts(_ => { });

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => hosts.StartAsync("a"));

        Assert.Contains("AddActorOrchestrator", refusal.Message, StringComparison.Ordinal);
    }

    private static IJobs<string> Jobs(TestHost host) => host.Services.GetRequiredService<IJobs<string>>();

    private static void AddCounters(OrchestratorOptions options) => options
        .AddJobs<Counter, string, long>("counters").AddSingleton<Echo>("echo")
        .AddMessage<string>().AddMessage<long>();

    // The only job stays where it is: no move would make the hosts more even.
    private static async Task<TestHost> StartWithJobAsync(TestHosts hosts)
    {
        hosts.Timeout = RealTime.Patience;
        await hosts.StartAsync("a");
        await Jobs(hosts["a"]).PutAsync("job", "value");
        TestHost first = await hosts.WhereIsAsync("job");
        await hosts.StartAsync("b");
        return first;
    }

    private TestHosts Hosts(Action<OrchestratorOptions> add) => new(services => services
        .AddSingleton(_journal).AddActorOrchestrator("app", o =>
        {
            o.UseEtcd("http://127.0.0.1:1");
            (o.MemberId, o.SessionTtl) = ("same", TimeSpan.FromHours(1));
            o.Advanced.RestartInterval = TimeSpan.FromMinutes(10);
            add(o);
        }))
    {
        Timeout = RealTime.Patience,
    };
}

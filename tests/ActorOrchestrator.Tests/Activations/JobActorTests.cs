using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Tests.Hosting;
using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Activations;

/// <summary>
/// Goal: the actor of a job is started, stopped and restarted as the reference says.
/// Method: hosts with real actor systems. The simulation has the rules that need faults or virtual time.
/// </summary>
public sealed class JobActorTests
{
    [Fact]
    public async Task An_orderly_stop_hands_the_last_checkpoint_to_the_next_process()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o), "a b");
        await service.PutAsync("x/1 ü", "v", "b");
        long token = (await service.UntilAsync("x/1 ü", job => job.State is JobState.Running)).Token;
        await service.Jobs().AskAsync<Sum>("x/1 ü", new Add(7));

        await service.StopAsync("b");

        await service.Journal.UntilAsync("x/1 ü starts as v from 7");
        Assert.Equal(["x/1 ü saved 7", "x/1 ü disposed", "x/1 ü starts as v from 7"], service.Journal.TakeLast(3));
        JobStatus status = await service.UntilAsync("x/1 ü", job => job.Member is "a");
        Assert.Equal(("b left", "\"v\"", "7"), (status.Reason, status.Value, status.Checkpoint));
        Assert.True(status.Token > token);
    }

    [Fact]
    public async Task An_actor_that_does_not_handle_the_stop_message_is_stopped_without_its_timeout()
    {
        await using JobService service = await JobService.StartAsync(
            o => o.AddJobs<Idle, string>("idle", jobs => jobs.StopTimeout = TimeSpan.FromMinutes(10)));
        await service.Jobs().PutAsync("x", "v");
        await service.UntilAsync("x", job => job.State is JobState.Running);

        await service.Jobs().PauseAsync("x");

        Assert.Equal(0, (await service.UntilAsync("x", job => job.State is JobState.Paused)).Restarts);
    }

    [Fact]
    public async Task An_actor_that_throws_in_its_own_work_is_restarted_and_degrades_its_process()
    {
        await using JobService service = await JobService.StartAsync(
            o => Adder.AddTo(o, jobs => jobs.RestartDelay = TimeSpan.FromMilliseconds(10)));
        await service.Jobs().PutAsync("x", "v");

        await service.Jobs().SendAsync("x", new Do("throw later"));

        JobStatus status = await service.UntilAsync("x", job => job is { Restarts: 1, State: JobState.Running });
        Assert.Equal("InvalidOperationException: boom", status.LastError);
        Assert.Equal(1, (await service.Jobs().AskAsync<Sum>("x", new Add(1))).Total);

        // A job that is put before its process has offered room counts as unplaced until the placer's next tick.
        await service.UntilHealthAsync(
            "ready", HealthStatus.Degraded, says: "AO-JOB-0311  sums/x has failed: InvalidOperationException: boom");
        await service.UntilHealthAsync("live", HealthStatus.Healthy);
    }

    [Fact]
    public async Task A_job_that_fits_nowhere_degrades_the_leader_until_it_is_placed()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o, jobs => jobs.Capacity = 0));
        await service.Jobs().PutAsync("x", "v");
        await service.UntilHealthAsync(
            "ready", HealthStatus.Degraded, says: "AO-JOB-0313  jobs that fit on no process: 1; ao job list says why");

        await service.AddAsync("b", o => Adder.AddTo(o));

        Assert.Equal("b", (await service.UntilAsync("x", job => job.State is JobState.Running)).Member);
        await service.UntilHealthAsync("ready", HealthStatus.Healthy);
    }

    [Fact]
    public async Task A_service_that_the_container_lacks_is_named_in_the_status()
    {
        await using JobService service = await JobService.StartAsync(o => o.AddJobs<Needy, string>("needy"));

        await service.Jobs().PutAsync("x", "v");

        JobStatus status = await service.UntilAsync("x", job => job.State is JobState.Retrying);
        Assert.Contains("Unable to resolve service for type 'System.Uri'", status.LastError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_actor_that_finishes_is_stopped_in_order()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o));
        await service.Jobs().PutAsync("x", "v");

        await service.Jobs().SendAsync("x", new Do("finish"));

        await service.UntilAsync("x", job => job is { State: JobState.Finished, Member: null });
        Assert.Equal(["x starts as v from 0", "x saved 0", "x disposed"], service.Journal);
    }

    // So does a persistent actor whose journal fails.
    [Fact]
    public async Task An_actor_that_only_stops_has_failed()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o));
        await service.Jobs().PutAsync("x", "v");

        await service.Jobs().SendAsync("x", new Do("stop"));

        JobStatus status = await service.UntilAsync("x", job => job is { Restarts: 1, State: JobState.Running });
        Assert.Contains("job.Finish()", status.LastError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_that_finishes_without_having_read_its_new_value_runs_again_with_it()
    {
        await using JobService service = await JobService.StartAsync(
            o => o.AddJobs<Inattentive, string>("once", jobs => jobs.RestartOnChange = false));
        await service.Jobs().PutAsync("x", "first");
        await service.Journal.UntilAsync("first");

        await service.Jobs().PutAsync("x", "second");

        await service.Journal.UntilAsync("second");
    }

    [Fact]
    public void What_does_not_come_back_from_JSON_as_it_was_is_refused_and_fields_do()
    {
        var tuples = new CheckedJson<(long Row, string File)>();
        Assert.Equal((5, "a"), tuples.Read(tuples.Encode((5L, "a")).Span));
        Assert.Equal("{}", new CheckedJson<JobChanged>().Encode(new JobChanged()).ToStringUtf8());

        Refused(new Position().Advance());
        Refused(new Stack<int>([1, 2]));
        Refused(new Hidden(5));
        Refused<IActorRef>(ActorRefs.Nobody);

        static void Refused<T>(T value) =>
            Assert.Equal("AO-JOB-0303", Assert.Throws<JobException>(() => new CheckedJson<T>().Encode(value)).Code);
    }

    [Theory]
    [InlineData(true, "x starts as w from 3")]
    [InlineData(false, "x is now w")]
    public async Task A_changed_value_restarts_the_actor_or_is_told_to_it(bool restarts, string expected)
    {
        await using JobService service = await JobService.StartAsync(
            o => Adder.AddTo(o, jobs => jobs.RestartOnChange = restarts));
        await service.Jobs().PutAsync("x", "v");
        await service.Jobs().AskAsync<Sum>("x", new Add(3));

        await service.Jobs().PutAsync("x", "w");

        await service.Journal.UntilAsync(expected);
        Assert.Equal(restarts ? 4 : 2, service.Journal.Count);
    }

    [Fact]
    public async Task An_actor_that_still_awaits_something_keeps_its_job_and_fails_liveness()
    {
        await using JobService service = await JobService.StartAsync(
            o => Adder.AddTo(o, jobs => jobs.StopTimeout = TimeSpan.FromMilliseconds(50)));
        await service.Jobs().PutAsync("x", "v");
        await service.Jobs().SendAsync("x", new Do("hang"));

        await service.Jobs().PauseAsync("x");

        Assert.Equal("a", (await service.UntilAsync("x", job => job.State is JobState.Stuck)).Member);
        Assert.StartsWith(
            "AO-JOB-0312  sums/x", await service.UntilHealthAsync("live", HealthStatus.Unhealthy),
            StringComparison.Ordinal);
        service.Journal.Released.SetResult();
        Assert.Null((await service.UntilAsync("x", job => job.State is JobState.Paused)).Checkpoint);
        await service.UntilHealthAsync("live", HealthStatus.Healthy);
    }

    [Fact]
    public async Task Health_warns_before_the_quota_and_names_compaction()
    {
        await using JobService service = await JobService.StartAsync(
            o => Adder.AddTo(o),
            server: new EtcdServerOptions { QuotaBackendBytes = 4 << 20, AutoCompactionRetention = 0 });
        for (int i = 0; i < 7; i++)
        {
            await service.Etcd.Kv.PutAsync("/history", new string('x', 500_000));
        }

        await service.AddAsync("b");

        string warning = await service.UntilHealthAsync("ready", HealthStatus.Degraded, "b");
        Assert.Matches(
            @"^AO-JOB-0314 .* 8\d% of its quota of 4 MiB\. Estimated MiB: history .*--auto-compaction-retention",
            warning);
    }

    [Fact]
    public async Task Kinds_with_one_type_of_value_are_found_by_their_names_in_an_application_of_Akka_Hosting()
    {
        using IHost host = Hosts.Build(services => services.AddInMemoryEtcd().AddOrchestrators().AddAkka(
            "app", akka => akka.WithOrchestrator("app", o => o.UseEmbeddedEtcd()
                .AddJobs<Idle, string>("red").AddJobs<Idle, string>("blue"))));
        await host.StartAsync();
        IJobs<string> blue = host.Services.GetRequiredKeyedService<IJobs<string>>("blue");

        await blue.PutAsync("x", "v");

        await RealTime.UntilAsync(async () => await blue.ListAsync() is [{ Kind: "blue", State: JobState.Running }]);
        Assert.Empty(await host.Services.GetRequiredKeyedService<IJobs<string>>("red").ListAsync());
        InvalidOperationException unnamed = await Assert.ThrowsAsync<InvalidOperationException>(
            () => host.Services.GetRequiredService<IJobs<string>>().ListAsync());
        Assert.Contains("[FromKeyedServices(\"red\")] IJobs<String>", unnamed.Message, StringComparison.Ordinal);
        await host.StopAsync();
    }

    [Fact]
    public async Task All_mistakes_in_the_options_of_jobs_are_told_at_the_start()
    {
        using IHost host = Hosts.Build(services => services.AddActorOrchestrator("app", o => o.UseEtcd(Hosts.Nowhere())
            .AddReactor<Teller>(Hosts.Prefix)
            .AddJobs<Idle, string>("a/b", jobs => (jobs.Capacity, jobs.StopTimeout) = (-1, TimeSpan.Zero))
            .AddJobs<Idle, string>("twice").AddSingleton<Idle>("twice").AddMessage<Add>().AddMessage<Sum>("Add")));

        string told = (await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync())).Message;

        Assert.All(
            (string[])
            [
                "(6 errors)", "name is not usable", "Capacity = -1", "StopTimeout", "are called twice",
                "messages are called Add", "o.Advanced.Root = KeyPrefix.Of(\"/bank/\")",
            ],
            expected => Assert.Contains(expected, told, StringComparison.Ordinal));
    }

    private sealed class Idle : ReceiveActor;

    private sealed class Inattentive : ReceiveActor
    {
        public Inattentive(IJob<string> job, Journal journal)
        {
            journal.Enqueue(job.Value);
            Receive<JobChanged>(_ => job.Finish());
        }
    }

    private sealed class Position
    {
        public long Row { get; private set; }

        public Position Advance()
        {
            Row++;
            return this;
        }
    }

    private sealed class Hidden
    {
        private readonly long _row;

        public Hidden()
        {
        }

        public Hidden(long row) => _row = row;

        public override string ToString() => $"{_row}";
    }

    private sealed class Needy : ReceiveActor
    {
        public Needy(IJob job, Uri address) => ReceiveAny(_ => Sender.Tell((job.Id, address)));
    }
}

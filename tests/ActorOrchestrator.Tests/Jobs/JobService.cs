using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Tests.Hosting;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>Hosts with real actor systems on one embedded etcd, and what their actors have done.</summary>
internal sealed class JobService(EmbeddedEtcd etcd, Action<OrchestratorOptions> configure) : IAsyncDisposable
{
    private readonly Dictionary<string, IHost> _hosts = new(StringComparer.Ordinal);

    public Journal Journal { get; } = new();

    public RecordingLog Log { get; } = new();

    public IEtcdClient Etcd { get; } = new EtcdClient(TestClient.Options($"{etcd.Address}"), etcd.OpenTransport());

    public IHost this[string member] => _hosts[member];

    public static async Task<JobService> StartAsync(
        Action<OrchestratorOptions> configure, string members = "a", EtcdServerOptions? server = null)
    {
        var service = new JobService(await EmbeddedEtcd.StartAsync(server), configure);
        foreach (string member in members.Split(' '))
        {
            await service.AddAsync(member);
        }

        return service;
    }

    public async Task AddAsync(string member, Action<OrchestratorOptions>? own = null)
    {
        _hosts[member] = Hosts.Build(services => services
            .AddSingleton(Journal).AddScoped<Connection>()
            .AddLogging(logs => logs.AddProvider(new ConfiguredEtcdTests.Logs(Log)))
            .AddActorOrchestrator("app", o =>
            {
                o.UseEtcd(_ => etcd.Address!, null, _ => etcd.OpenTransport()).MemberId = member;

                // Nothing here is about time, and a busy machine must not cost a session or a reply.
                (o.SessionTtl, o.Advanced.AskTimeout) = (TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1));
                (own ?? configure)(o);
            })
            .AddHealthChecks().AddActorOrchestrator());
        await _hosts[member].StartAsync();
    }

    public async Task StopAsync(string member)
    {
        using IHost host = _hosts[member];
        _hosts.Remove(member);
        await RealTime.Expect(host.StopAsync(), $"{member} stops");
    }

    public IJobs<string> Jobs(string member = "a") => this[member].Services.GetRequiredService<IJobs<string>>();

    public IOrchestrator Orchestrator(string member = "a") => this[member].Services.GetRequiredService<IOrchestrator>();

    public async Task<JobStatus> UntilAsync(string id, Func<JobStatus, bool> holds)
    {
        JobStatus? status = null;
        await RealTime.UntilAsync(
            async () => (status = await Jobs(_hosts.Keys.First()).GetStatusAsync(id)) is not null && holds(status),
            () => $"{status}");
        return status!;
    }

    /// <summary>Has a job run on one member.</summary>
    public async Task PutAsync(string id, string value, string member)
    {
        await Jobs(member).PutAsync(id, value);
        await Jobs(member).PauseAsync(id);
        await UntilAsync(id, job => job.State is JobState.Paused);
        await MoveAsync(id, member);
        await Jobs(member).ResumeAsync(id);
        await UntilAsync(id, job => member.Equals(job.Member, StringComparison.Ordinal));
    }

    /// <summary>A host that has just started may not have offered its kinds yet, and a move to it would be refused.
    /// </summary>
    public async Task MoveAsync(string id, string member)
    {
        string offer = $"/app/__ao__/jobs/plan/offer/{member}";
        await RealTime.UntilAsync(async () => await Etcd.Kv.GetAsync(offer) is not null);
        await Jobs(member).MoveAsync(id, member);
    }

    public async Task<string> UntilHealthAsync(
        string check, HealthStatus status, string member = "a", string? says = null)
    {
        HealthReportEntry entry = default;
        await RealTime.UntilAsync(
            async () => (entry = (await this[member].HealthAsync())[$"actororchestrator-app-{check}"]).Status == status
                && (says is null || says.Equals(entry.Description, StringComparison.Ordinal)),
            () => $"{entry.Status} {entry.Description}");
        return entry.Description ?? "";
    }

    public async ValueTask DisposeAsync()
    {
        Journal.Released.TrySetResult();
        await Task.WhenAll(_hosts.Keys.ToList().Select(StopAsync));
        await Etcd.DisposeAsync();
        await etcd.DisposeAsync();
    }
}

/// <summary>What actors have done, in its order.</summary>
internal sealed class Journal : ConcurrentQueue<string>
{
    /// <summary>What hangs waits for it.</summary>
    public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task UntilAsync(string line) =>
        RealTime.UntilAsync(() => this.Contains(line, StringComparer.Ordinal), () => string.Join('\n', this));
}

/// <summary>A scoped service.</summary>
internal sealed class Connection(Journal journal) : IDisposable
{
    public string Owner { get; set; } = "";

    public void Dispose() => journal.Enqueue($"{Owner} disposed");
}

internal sealed record Add(long Number);

internal sealed record Sum(long Total, string Member);

internal sealed record Do(string What);

/// <summary>Adds numbers in memory, and saves the total only when it is asked to stop.</summary>
internal sealed class Adder : ReceiveActor
{
    public Adder(IJob<string, long> job, Journal journal, Connection connection)
    {
        long total = job.Checkpoint;
        connection.Owner = job.Id;
        journal.Enqueue($"{job.Id} starts as {job.Value} from {total}");
        Receive<Add>(add => Sender.Tell(new Sum(total = (total * 31 % 1_000_003) + add.Number, job.MemberId)));
        Receive<JobChanged>(_ => journal.Enqueue($"{job.Id} is now {job.Value}"));
        Receive<Do>(order => order.What is "throw", _ => throw new InvalidOperationException("boom"));
        Receive<Do>(order => order.What is "throw later", _ => Self.Tell(new Do("throw")));
        Receive<Do>(order => order.What is "finish", _ => job.Finish());
        Receive<Do>(order => order.What is "stop", _ => Context.Stop(Self));
        Receive<Do>(order => order.What is "fail", _ => Sender.Tell(new Status.Failure(new FormatException("no"))));
        Receive<Do>(order => order.What is "stranger", _ => Sender.Tell(new Uri("http://localhost")));
        Receive<Do>(order => order.What is "hang", _ => RunTask(() => journal.Released.Task));
        Receive<StopJob>(_ => RunTask(async () =>
        {
            await job.SaveAsync(total);
            journal.Enqueue($"{job.Id} saved {total}");
            Context.Stop(Self);
        }));
    }

    public static OrchestratorOptions AddTo(
        OrchestratorOptions options, Action<JobOptions<string>>? configure = null) =>
        options.AddJobs<Adder, string, long>("sums", configure).AddMessage<Add>().AddMessage<Sum>().AddMessage<Do>();
}

using ActorOrchestrator.Activations;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Hosting;
using ActorOrchestrator.Hosting.Root;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Messaging;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Schedules;
using ActorOrchestrator.Testing.Model;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>One process of a simulated cluster: the loops of all its actors, its etcd client, its clock.</summary>
internal sealed class SimulatedProcess : IPeer, IDisposable
{
    private readonly ProcessGate _gate;
    private readonly IPeer _root;
    private readonly ModelEtcd _etcd;
    private readonly MessageSender _sender;

    public SimulatedProcess(
        ModelEtcd etcd, string name, int seed, OrchestratorOptions options, ILogger? log = null,
        Action<OrchestratorEvent>? onEvent = null, IServiceProvider? services = null)
    {
        _etcd = etcd;
        Name = name;
        Instruments = new Instruments(name);
        _gate = new ProcessGate(etcd.Time);
        var clock = new ProcessClock(etcd.ClockOf(name), _gate);
        var client = new EtcdClientOptions { Time = clock, Seed = seed };
        foreach (EtcdEndpoint endpoint in etcd.Endpoints)
        {
            client.Endpoints.Add(endpoint);
        }

        Etcd = new EtcdClient(client, new ProcessTransport(etcd.CreateTransport(name), _gate));
        ILoggerFactory logs = log is null ? NullLoggerFactory.Instance : new OneLog(log);
        Board = new LeadershipBoard();
        Loops = new SimulatedLoops(etcd.Time, _gate, new Random(seed));
        ScheduleKind.AddTo(options, () => Setting!);
        KeepOnThread(options.Jobs, new JobContext(Loops));
        JobDefaults.Apply(options, "simulated", () => Setting!, () => new JobCleanupClient(Setting!));
        Setting = new OrchestratorSetting
        {
            Name = "simulated",
            Options = options,
            MemberId = name,
            Version = "1",
            Etcd = Etcd,
            Time = clock,
            Seed = seed,
            Telemetry = new OrchestratorTelemetry(
                Instruments, logs, "simulated", name, _ => TimeSpan.FromSeconds(1)),
            Board = Board,
            IsSimulated = true,
            Services = services,
            Reactors = new ReactorService(services),
            Events = new EventHub { Tap = onEvent },
            Fail = (code, reason, exit) => Failure = new MemberFailure(code, reason, exit),
        };
        if (options.CallTransport is { } open)
        {
            Setting.Entities.Remote = new RemoteCalls(Setting, open);
        }

        _root = Loops.Start(new OrchestratorSpec(Setting), this);
        _sender = new MessageSender(
            Setting, send => _root.Tell(send, this), JobClient.InboxesOf, CancellationToken.None);
        _ = DeclaredJobs.PutAsync(Setting, EntityKind.FindConflictAsync, CancellationToken.None);
    }

    public string Name { get; }

    public IEtcdClient Etcd { get; }

    public LeadershipBoard Board { get; }

    public SimulatedLoops Loops { get; }

    public OrchestratorSetting Setting { get; }

    /// <summary>What the process counts and measures.</summary>
    public Instruments Instruments { get; }

    /// <summary>Why the orchestrator wanted the process to end; null if it did not.</summary>
    public MemberFailure? Failure { get; private set; }

    public bool IsDead => _gate.IsDead;

    public bool IsPaused => _gate.IsPaused;

    /// <summary>Asks the root something; the answer comes when the time moves.</summary>
    public Task<object> Ask(ILocalMessage command)
    {
        var answer = new TaskCompletionSource<object>();
        _root.Tell(command, new Asker(answer));
        return answer.Task;
    }

    /// <summary>Its calls complete when the time moves.</summary>
    public IJobs<TValue> Jobs<TValue>(string? kind = null) =>
        new JobsOfKind<TValue>(() => [(Setting, _sender)], kind);

    /// <summary>Its calls complete when the time moves.</summary>
    public IEntities<TState> Entities<TState>() => new EntityClient<TState>(() => [(Setting, _sender)], kind: null);

    public void OnClockChanged() => Loops.TellAll<JobHostLoop>(new JobHostProtocol.ClockChanged(), this);

    public void Pause() => _gate.Pause();

    /// <summary>Sends a command in the name of a peer, which gets all answers.</summary>
    public void Send(ILocalMessage command, IPeer from) => _root.Tell(command, from);

    public void Resume() => _gate.Resume();

    public void Kill()
    {
        _gate.Kill();
        _etcd.CutStreams(Name, streamsOnly: false);
        Instruments.Dispose();
    }

    /// <summary>Ends what still runs, without handing anything over.</summary>
    public void Dispose()
    {
        if (!IsDead)
        {
            _etcd.Time.Inside(Loops.Dispose);
            Kill();
        }
    }

    /// <summary>What the root tells its parent.</summary>
    public void Tell(ILocalMessage message, IPeer from)
    {
        // Nobody is above the root.
    }

    private static void KeepOnThread(List<JobKind> kinds, JobContext context)
    {
        for (int i = 0; i < kinds.Count; i++)
        {
            if (kinds[i].Method is { } method)
            {
                kinds[i] = kinds[i] with { Method = job => context.RunAsync(() => method(job)) };
            }
        }
    }

    private sealed class Asker(TaskCompletionSource<object> answer) : IPeer
    {
        public void Tell(ILocalMessage message, IPeer from) => answer.TrySetResult(message);
    }

    private sealed class OneLog(ILogger log) : ILoggerFactory
    {
        public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

        public ILogger CreateLogger(string categoryName) => log;

        public void Dispose()
        {
            // The log is the test's.
        }
    }
}

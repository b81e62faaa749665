using System.Diagnostics;
using System.Reflection;
using System.Security.Cryptography;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Hosting.Root;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Schedules;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Hosting;

/// <summary>An orchestrator in an actor system: the one place that chooses clock, seed and client.</summary>
internal sealed class Orchestrator : IOrchestrator, IAsyncDisposable
{
    private readonly Func<OrchestratorOptions> _options;
    private readonly IServiceProvider? _services;
    private readonly Instruments _instruments;
    private readonly LeadershipBoard _board = new();
    private readonly EventHub _events = new();
    private OrchestratorSetting? _setting;
    private IActorRef? _root;
    private OrchestratorStop? _stop;
    private AlertMonitor? _monitor;
    private CancellationToken _systemEnded;

    /// <param name="name">Of the orchestrator.</param>
    /// <param name="options">Asked for at the start. They depend on the HOCON of the actor system, and an application
    /// may want the orchestrator while it configures that.</param>
    /// <param name="services">Null if there is no container.</param>
    public Orchestrator(string name, Func<OrchestratorOptions> options, IServiceProvider? services)
    {
        Name = name;
        _options = options;
        _services = services;
        _instruments = new Instruments(name);
    }

    public Orchestrator(string name, OrchestratorOptions options, IServiceProvider? services)
        : this(name, () => options, services) => _setting = Make(options);

    /// <summary>If the container has one, it may change the options after they were checked: so a test runs an
    /// application's own registration on another etcd.</summary>
    public delegate void TestHook(Orchestrator orchestrator, OrchestratorOptions options, Instruments instruments);

    public string Name { get; }

    /// <summary>Whether its host is one of several in a test's process, whose exit code it must leave alone.</summary>
    public bool SharesProcess { get; set; }

    public ILeadership Leadership => _board;

    public IActorRef Ref => _root ?? throw NotStarted(Name);

    public bool HasStarted => _root is not null;

    /// <summary>Why it cannot go on; null if it can.</summary>
    public (string Code, string Reason)? Failure { get; private set; }

    public OrchestratorSetting Setting => _setting ?? throw NotStarted(Name);

    /// <summary>Fires when its actor system has ended.</summary>
    public CancellationToken Ended => _systemEnded;

    /// <inheritdoc cref="AlertMonitor.Alerts"/>
    public IReadOnlyList<Alert> Alerts => _monitor?.Alerts ?? [];

    public MessageSender Sender { get => field ?? throw NotStarted(Name); private set; }

    /// <exception cref="NotSupportedException">It is an application's own implementation.</exception>
    public static Orchestrator Behind(IOrchestrator orchestrator) => orchestrator switch
    {
        null => throw new ArgumentNullException(nameof(orchestrator)),
        Orchestrator own => own,
        OrchestratorOfSystem standIn => standIn.Started,
        _ => throw new NotSupportedException($"{orchestrator.GetType().Name} is no orchestrator of the container."),
    };

    public static InvalidOperationException NotStarted(string name) =>
        new($"The orchestrator \"{name}\" has not started yet. Use it after the host has started.");

    /// <summary>Throws if the orchestrator would leave its data behind in a folder of its host. It writes nothing.
    /// </summary>
    public Task CheckStoreAsync(CancellationToken cancel)
    {
        _setting ??= Make(_options());
        return FormerStoreClient.RequireMovedAsync(_setting, cancel);
    }

    /// <summary>Checks what only the application's own actors can show, before this process offers to run them.
    /// </summary>
    /// <exception cref="OptionsValidationException">A kind cannot work.</exception>
    public async Task CheckKindsAsync(ActorSystem system)
    {
        OrchestratorSetting withActors = Setting with { ActorSystem = system };
        List<string> faults = [];
        foreach ((string kind, Func<OrchestratorSetting, Task<string?>> find) in Setting.Options.StartChecks)
        {
            if (await find(withActors).ConfigureAwait(false) is { } fault)
            {
                faults.Add($"AO-CFG-0001  \"{kind}\": {fault}");
            }
        }

        if (faults.Count > 0)
        {
            throw new OptionsValidationException(Name, typeof(OrchestratorOptions), faults);
        }
    }

    public void Start(ActorSystem system)
    {
        Address address = ((ExtendedActorSystem)system).Provider.DefaultAddress;
        _setting = (_setting ?? Make(_options())) with
        {
            ActorAddress = address.HasGlobalScope ? $"{address}" : null,
            ActorSystem = system,
            Ended = SystemOrchestrators.Of(system).Ended,
        };
        if (_setting.Options.CallTransport is { } open)
        {
            _setting.Entities.Remote = new RemoteCalls(_setting, open);
        }

        _root = system.ActorOf(OrchestratorActor.Props(new OrchestratorSpec(_setting)), "ao-" + IdText.Escape(Name));
        _systemEnded = SystemOrchestrators.Of(system).Ended;
        Sender = new MessageSender(
            _setting, send => _root.Tell(send, ActorRefs.NoSender), JobClient.InboxesOf, _systemEnded);
        if (_setting.Options.HasJobs)
        {
            StartJobs(system);
        }

        if (_setting.Options.Monitor.Interval is { } interval)
        {
            _monitor = new AlertMonitor(
                _setting, stop => AskAsync<OrchestratorStatus>(new OrchestratorProtocol.GetStatus(), interval, stop));
            _ = _monitor.RunAsync(interval, _systemEnded);
        }

        _services?.GetService<OrchestratorDirectory>()?.Started(this);
        SystemOrchestrators.Of(system).Add(this);
        _stop = new OrchestratorStop(this, system, _services?.GetService<IHostApplicationLifetime>());
    }

    /// <summary>Makes the first one of each reactor. Called when all services have started: a reactor may need them.
    /// </summary>
    /// <exception cref="OptionsValidationException">The container lacks what reactors need; the message tells
    /// everything.</exception>
    public void MakeReactors()
    {
        List<string> faults = [];
        foreach (ReactorRegistration reactor in Setting.Options.Reactors)
        {
            try
            {
                Setting.Reactors.MakeFirst(reactor);
            }
            catch (Exception missing) when (missing is InvalidOperationException or MissingMethodException)
            {
                faults.Add($"AO-CFG-0009  The reactor {reactor.Name} cannot be created: {missing.Message}");
            }
            catch (Exception fault)
            {
                // It may go better later: a database that does not answer is no mistake of the program.
                Setting.Telemetry.ReactorNotMade(reactor.Name, fault);
            }
        }

        if (faults.Count > 0)
        {
            throw new OptionsValidationException(Name, typeof(OrchestratorOptions), faults);
        }
    }

    public async ValueTask<TReply> AskAsync<TReply>(ICommand<TReply> command, CancellationToken cancel = default)
        where TReply : class
    {
        ArgumentNullException.ThrowIfNull(command);
        cancel.ThrowIfCancellationRequested();
        using Activity? span = _instruments.Activities.StartActivity("command");
        span?.SetTag("command", command.GetType().Name);
        object traced = span is null ? command : WithTrace(command, span.Context);
        return await AskAsync<TReply>(traced, Setting.TimeoutOf(command), cancel).ConfigureAwait(false);
    }

    public IAsyncEnumerable<OrchestratorEvent> EventsAsync(CancellationToken cancel = default) =>
        _events.ListenAsync(cancel);

    /// <summary>Hands the work over. Never throws: a process that stops must stop.</summary>
    public Task DrainAsync() => _stop?.DrainAsync() ?? Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        _stop?.Dispose();
        _setting?.FailureLines.Summarize();
        if (_root is not null && _setting!.Entities.Remote is { } remote)
        {
            await remote.DisposeAsync().ConfigureAwait(false);
        }

        if (_setting is { Options.OwnsEtcd: true })
        {
            await _setting.Etcd.DisposeAsync().ConfigureAwait(false);
        }

        if (_setting is not null)
        {
            await _setting.Reactors.DisposeAsync().ConfigureAwait(false);
        }

        _instruments.Dispose();
    }

    /// <exception cref="TimeoutException">AO-ORC-0105: no answer in time, or none can come.</exception>
    public async Task<TReply> AskAsync<TReply>(object command, TimeSpan timeout, CancellationToken cancel)
        where TReply : class
    {
        if (_systemEnded.IsCancellationRequested)
        {
            return Refusals.Ended as TReply ?? throw NoAnswer(command, "");
        }

        using CancellationTokenSource? either =
            cancel.CanBeCanceled ? CancellationTokenSource.CreateLinkedTokenSource(cancel, _systemEnded) : null;
        try
        {
            return await Ref.Ask<TReply>(command, timeout, either?.Token ?? _systemEnded).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (_systemEnded.IsCancellationRequested)
        {
            cancel.ThrowIfCancellationRequested();
            throw NoAnswer(command, " It may have taken effect.");
        }
        catch (AskTimeoutException late)
        {
            throw new TimeoutException(
                $"AO-ORC-0105  The orchestrator \"{Name}\" has not answered {command.GetType().Name} within "
                + $"{timeout}. It may still take effect; check the events.",
                late);
        }
    }

    private void StartJobs(ActorSystem system)
    {
        JobRefs refs = Sender.Refs = new JobRefs(
            system,
            Setting, (to, message, onOutcome, onReply) => Sender.Send(to, message, onOutcome, onReply, default));

        // In the actor system of a TestKit, an earlier host has left its singletons in the registry.
        bool isSuccessor = SystemOrchestrators.Of(system).Find(Name) is not null;
        foreach (JobKind singleton in Setting.Options.Jobs.Where(kind => kind.IsSingleton))
        {
            IActorRef proxy = refs.Of(JobAddress.Of(singleton.Name, singleton.Name));
            if (!ActorRegistry.For(system).TryRegister(singleton.Actor!, proxy, overwrite: isSuccessor))
            {
                throw new InvalidOperationException(
                    $"AO-CFG-0005  Akka's registry has a {singleton.Actor!.Name} already, so IRequiredActor could not "
                    + $"lead to the singleton \"{singleton.Name}\". Do not start or register that actor yourself.");
            }
        }

        _ = DeclaredJobs.PutAsync(Setting, EntityKind.FindConflictAsync, _systemEnded);
    }

    // The exception of every request without an answer, so that callers need to know only one.
    private TimeoutException NoAnswer(object command, string outcome) => new(
        $"AO-ORC-0105  The orchestrator \"{Name}\" cannot answer {command.GetType().Name}: its actor system has ended."
        + outcome);

    // Actors do not pass on what is current: the message carries it.
    private static object WithTrace(object command, ActivityContext trace) => command switch
    {
        OrchestratorProtocol.Submit submit => submit with { Trace = trace },
        OrchestratorProtocol.SendInput input => input with { Trace = trace },
        OrchestratorProtocol.TickNow now => now with { Trace = trace },
        _ => command,
    };

    private OrchestratorSetting Make(OrchestratorOptions options)
    {
        OrchestratorOptionsValidator.Require(Name, options, _services);
        _services?.GetService<TestHook>()?.Invoke(this, options, _instruments);
        options.Advanced.BuildId ??= Assembly.GetEntryAssembly()?.ManifestModule.ModuleVersionId.ToString("N");
        ScheduleKind.AddTo(options, () => Setting);
        JobDefaults.Apply(options, Name, () => Setting, () => new JobCleanupClient(Setting));
        TimeProvider time = _services?.GetService<TimeProvider>() ?? TimeProvider.System;
        int seed = _services?.GetService<Random>()?.Next() ?? RandomNumberGenerator.GetInt32(int.MaxValue);
        string member = options.MemberId.Length > 0
            ? options.MemberId
            : $"{Environment.MachineName}-{Environment.ProcessId}-{seed:x}";
        ILoggerFactory logs = _services?.GetService<ILoggerFactory>() ?? NullLoggerFactory.Instance;
        IEtcdClient etcd = options.Etcd?.Invoke(_services) ?? _services!.GetRequiredService<IEtcdClient>();
        options.Client = etcd;
        return new OrchestratorSetting
        {
            Name = Name,
            Options = options,
            MemberId = member,
            Version = Assembly.GetEntryAssembly()?.GetName().Version?.ToString() ?? "",
            Etcd = etcd,
            Time = time,
            Seed = seed,
            Telemetry = new OrchestratorTelemetry(_instruments, logs, Name, member, SlowTickOf),
            Board = _board,
            Events = _events,
            Services = _services,
            Reactors = new ReactorService(_services),
            Fail = Fail,
        };
    }

    // A mirror has a name among the reactors, and no ticks.
    private TimeSpan SlowTickOf(string reactor) => Setting.Options.Reactors
        .Find(one => one.Name.Equals(reactor, StringComparison.Ordinal))?.Options.Advanced.SlowTick
        ?? TimeSpan.MaxValue;

    private void Fail(string code, string reason, int exit)
    {
        Failure = (code, reason);
        if (Setting.Options.Advanced.StopHostOnFailure && _services?.GetService<IHostApplicationLifetime>() is { } life)
        {
            Environment.ExitCode = exit;
            life.StopApplication();
        }
    }
}

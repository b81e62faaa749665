using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Context;

/// <summary>What one orchestrator is made of. It never changes.</summary>
internal sealed record OrchestratorSetting
{
    private readonly OrchestratorOptions _options = null!;

    public required string Name { get; init; }

    /// <summary>Checked before.</summary>
    public required OrchestratorOptions Options
    {
        get => _options;
        init
        {
            _options = value;
            Root = value.Advanced.Root ?? value.Reactors[0].Prefix;
            Reserved = new ReservedKeys(Root, value.Advanced.ReservedPath);
            CampaignPace =
                new TokenBucket(value.Advanced.CampaignBurst, TimeSpan.FromSeconds(1 / value.Advanced.CampaignRate));
            Envelopes = new Envelopes(value.Messages, value.DefaultCodecs, value.Json);
            RestartPace = new TokenBucket(value.Advanced.RestartBurst, value.Advanced.RestartInterval);
        }
    }

    public required string MemberId { get; init; }

    /// <summary>Of the program.</summary>
    public required string Version { get; init; }

    /// <summary>See <see cref="MemberInfo.ActorAddress"/>.</summary>
    public string? ActorAddress { get; init; }

    /// <summary>Where entities start their actors. Null in a simulation, which does not know Akka.</summary>
    public object? ActorSystem { get; init; }

    /// <summary>Fires when the actor system has ended.</summary>
    public CancellationToken Ended { get; init; }

    /// <summary>Made at its first use, which is after the last copy of this record.</summary>
    public EntityRuntime Entities =>
        field ?? LazyInitializer.EnsureInitialized(ref field!, () => new EntityRuntime(this));

    /// <summary>For the states and the replies of entities.</summary>
    public SharedReadClient Reads =>
        field ?? LazyInitializer.EnsureInitialized(ref field!, () => new SharedReadClient(Etcd, Continuations));

    public FailureLines FailureLines =>
        field ?? LazyInitializer.EnsureInitialized(ref field!, () => new FailureLines(Telemetry.Jobs, Time));

    public RetryBoard Retries =>
        field ?? LazyInitializer.EnsureInitialized(ref field!, () => new(Time, Telemetry.Alerts.RetriesFail));

    public required IEtcdClient Etcd { get; init; }

    public required TimeProvider Time
    {
        get;
        init => (field, Jobs) = (value, new JobBoard(value));
    }

    public required int Seed
    {
        get;
        init => (field, Encoder) = (value, new MessageEncoder(value));
    }

    public required OrchestratorTelemetry Telemetry { get; init; }

    /// <summary>What users see of the leadership.</summary>
    public required LeadershipBoard Board { get; init; }

    /// <summary>Whether all runs on one thread in virtual time.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>Where events go.</summary>
    public required EventHub Events { get; init; }

    /// <summary>The container, for shells.</summary>
    public IServiceProvider? Services { get; init; }

    /// <summary>Makes a reactor for each tree.</summary>
    public ReactorService Reactors { get; init; } = new(services: null);

    /// <summary>Told when the orchestrator cannot go on: code, reason, exit code of the process.</summary>
    public required Action<string, string, int> Fail { get; init; }

    public KeyPrefix Root { get; private init; } = null!;

    public ReservedKeys Reserved { get; private init; } = null!;

    public JobBoard Jobs { get; private init; } = null!;

    public Envelopes Envelopes { get; private init; } = null!;

    public MessageEncoder Encoder { get; private init; } = null!;

    /// <summary>Completes when etcd has the jobs that were declared at registration.</summary>
    public TaskCompletionSource DeclaredJobsStored { get; } = new();

    /// <summary>Called when a test has moved the wall clock, which no timer notices. The argument has the kinds of
    /// entities that have stored reminders.</summary>
    public ConcurrentDictionary<object, Action<IReadOnlySet<string>>> ClockListeners { get; } = [];

    /// <summary>Used by one campaign after the other.</summary>
    public TokenBucket CampaignPace { get; private init; } = null!;

    /// <summary>Of new sessions: a sick process must not hammer the store, even if its root is restarted.</summary>
    public TokenBucket RestartPace { get; private init; } = null!;

    public string ElectionName => Options.Election ?? Reserved.Election;

    public string MembersPath => Options.Advanced.Members ?? Reserved.Members;

    public EtcdKey MemberKey => EtcdKey.Of($"{MembersPath}/{IdText.Escape(MemberId)}");

    /// <summary>On the monotonic clock.</summary>
    public TimeSpan Now => Time.GetElapsedTime(0);

    /// <summary>D10.</summary>
    public TimeSpan MemberGrace =>
        Options.SessionTtl / 2 > Limits.MemberGraceMin ? Options.SessionTtl / 2 : Limits.MemberGraceMin;

    /// <summary>Makes a token for users' code, whose listeners hold up nothing of the orchestrator.</summary>
    public LossSignal NewSignal() => new(IsSimulated, Telemetry.Log);

    /// <summary>For tasks that users await: their code must not go on in a loop, nor leave a simulation.</summary>
    public TaskCreationOptions Continuations =>
        IsSimulated ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously;

    /// <summary>Awaited by work that a loop starts, before it calls users' code. An await of etcd is not enough: when
    /// the answer is there already, the work goes on in the loop, which then hangs with it.</summary>
    public ConfiguredTaskAwaitable LeaveLoop() => Task.CompletedTask.ConfigureAwait(
        IsSimulated ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.ForceYielding);

    /// <summary>How long a forwarded command waits for a leader. Unless the application has chosen a timeout, that
    /// outlasts the death of a leader.</summary>
    public TimeSpan ForwardTimeout => Options.Sources.Of(nameof(Options.Advanced.AskTimeout)) is null
        ? Options.SessionTtl + Options.Advanced.TakeoverDelay + Options.Advanced.AskTimeout
        : Options.Advanced.AskTimeout / 2;

    /// <summary>How long the sender of a command waits. One that may be forwarded needs time to be withdrawn, too.
    /// </summary>
    public TimeSpan TimeoutOf(object command) =>
        command is OrchestratorProtocol.Submit { Groups: { IsDefault: false } and [{ IsAsked: true }] }
            or OrchestratorProtocol.SendInput
            ? ForwardTimeout + (Options.Advanced.AskTimeout / 2)
            : Options.Advanced.AskTimeout;

    /// <summary>What this member says of itself.</summary>
    public ByteString MemberValue(string incarnation) => Options.Advanced.MemberCodec.Encode(
        new MemberInfo(MemberId, Options.Advanced.Address, Version, incarnation, Time.GetUtcNow())
        {
            ActorAddress = ActorAddress,
        });

    /// <summary>What a candidate key says of its member. A stranger is known by its key alone.</summary>
    public static MemberInfo MemberOf(KeyValue kv, ICodec<MemberInfo> codec)
    {
        try
        {
            return codec.Read(kv.Value.Span);
        }
        catch (Exception)
        {
            return new MemberInfo(kv.Key.ToStringUtf8(), "", "", "", default);
        }
    }

    /// <summary>The leader that a candidate key shows.</summary>
    public LeaderInfo LeaderOf(KeyValue kv) =>
        new(MemberOf(kv, Options.Advanced.MemberCodec),
            new FenceToken(new EtcdKey(kv.Key), kv.CreateRevision, kv.Lease));
}

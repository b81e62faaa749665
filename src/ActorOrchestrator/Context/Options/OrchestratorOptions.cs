using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Reactors;

namespace ActorOrchestrator;

/// <summary>How an orchestrator behaves. The HOCON key of an option is its name in kebab case.</summary>
/// <remarks>Checked before the first actor starts: all errors are reported at once.</remarks>
public sealed partial class OrchestratorOptions
{
    /// <summary>Options that few programs need. Their configuration keys are not nested under "advanced".</summary>
    public AdvancedOrchestratorOptions Advanced => field ??= new(Sources);

    /// <summary>The election: its candidates are the keys <c>{Election}/{lease}</c>.</summary>
    /// <value>The default is null: <c>{Root}__ao__/owner</c>.</value>
    public string? Election { get; set => field = Sources.ByCode(value); }

    /// <summary>The name of this process among the members.</summary>
    /// <value>The default is empty: the machine's name, the process id and something random. One segment of up to 128
    /// characters.</value>
    public string MemberId { get; set => field = Sources.ByCode(value); } = "";

    /// <summary>How long etcd waits for a silent member before others can take over.</summary>
    /// <value>The default is 10 seconds; 2 seconds to 1 hour, in whole seconds.</value>
    [Allowed("2s", "1h", InSeconds = true)]
    public TimeSpan SessionTtl { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>How long reactors may take to hand their work over when the process stops.</summary>
    /// <value>The default is 30 seconds; 0 to 10 minutes.</value>
    [Allowed("0s", "10m")]
    public TimeSpan DrainTimeout { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(30);

    /// <summary>How often the leader compacts etcd, each time to the revision of one interval ago. It compacts
    /// sooner when etcd uses half of its quota. That removes the history of all keys, also those of other applications.
    /// The embedded etcd does not need it. With authentication it needs the role root, so prefer etcd's own
    /// <c>--auto-compaction-retention</c>.</summary>
    /// <value>The default is null: never. 1 second to 24 hours.</value>
    [Allowed("1s", "24h")]
    public TimeSpan? CompactionInterval { get; set => field = Sources.ByCode(value); }

    /// <summary>Where the values came from.</summary>
    internal OptionSources Sources { get; } = new();

    /// <summary>See <c>WithHocon</c>.</summary>
    internal List<string> Files { get; } = [];

    /// <summary>What was wrong outside the code.</summary>
    internal List<OptionFault> Faults { get; } = [];

    /// <summary>The reactors, see <c>AddReactor</c>.</summary>
    internal List<ReactorRegistration> Reactors { get; } = [];

    internal MonitorOptions Monitor { get; } = new();

    /// <summary>Lets a test spread a few claims over leases, also without a login.</summary>
    internal int? ClaimsPerLease { get; set; }

    /// <summary>See <c>AddInput</c>.</summary>
    internal List<InputCodec> Inputs { get; } = [];

    /// <summary>See <c>AddJobs</c>.</summary>
    internal List<JobKind> Jobs { get; } = [];

    internal List<StartCheck> StartChecks { get; } = [];

    /// <summary>See <c>AddSchedule</c>. They join <see cref="Jobs"/> when the options have been checked.</summary>
    internal List<ScheduleDefinition> Schedules { get; } = [];

    /// <summary>See <c>RemoveSchedule</c>.</summary>
    internal SortedSet<string> RemovedSchedules { get; } = new(StringComparer.Ordinal);

    /// <summary>See <c>AddMessage</c>.</summary>
    internal List<InputCodec> Messages { get; } = [];

    /// <summary>What an entity's command of a type gets instead of the default, unless it is in
    /// <see cref="Messages"/>. Their names need not be unique.</summary>
    internal Dictionary<Type, InputCodec> DefaultCodecs { get; } = [];

    internal JsonSetting Json { get; } = new();

    /// <summary>Whether it needs a host of jobs.</summary>
    internal bool HasJobs => Jobs.Count > 0 || RunsJobs;

    /// <summary>Whether it is more than a client of jobs.</summary>
    internal bool RunsJobs => Schedules.Count + RemovedSchedules.Count > 0 || Jobs.Exists(kind => !kind.IsClient);

    /// <summary>Whether repeated crashes start the search for a job that causes them. The test kit turns that off,
    /// because it would delay the jobs of the processes that a test kills on purpose.</summary>
    internal bool FindsCrashingJobs { get; set; } = true;

    /// <summary>See <c>AddActor</c>.</summary>
    internal List<ActorRegistration> Shells { get; } = [];

    /// <summary>The steps that bring stored keys from version to version, see <c>AddMigration</c>.</summary>
    internal List<MigrationStep> Migrations { get; } = [];

    /// <summary>The keys of what it runs, which <see cref="Hosting.HostSecrets"/> keeps from feeds.</summary>
    internal List<string> Secrets { get; } = [];

    /// <summary>Opens the transport for direct calls between processes, which passes on the frames that it receives.
    /// Null if such calls are stored.</summary>
    internal Func<OrchestratorSetting, Action<byte[]>, ICallTransport>? CallTransport { get; set; }

    /// <summary>The client of the orchestrator that was last started with these options; null before that.</summary>
    internal Etcd.IEtcdClient? Client { get; set; }
}

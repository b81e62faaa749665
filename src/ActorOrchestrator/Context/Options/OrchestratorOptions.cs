using System.ComponentModel;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Reactors;

namespace ActorOrchestrator;

/// <summary>How an orchestrator behaves. The HOCON key of an option is its name in kebab case.</summary>
/// <remarks>Checked before the first actor starts: all errors are reported at once.</remarks>
public sealed partial class OrchestratorOptions
{
    /// <summary>Options that few programs need. Their configuration keys are not nested under "advanced".</summary>
    public AdvancedOrchestratorOptions Advanced => field ??= new(this);

    /// <summary>The prefix under which the orchestrator keeps what its members share: candidates, members, schema
    /// version.</summary>
    /// <value>The default is null: the prefix of the first reactor, or <c>/{name}/</c> without one.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public KeyPrefix? Root { get; set => field = Sources.ByCode(value); }

    /// <summary>The election: its candidates are the keys <c>{Election}/{lease}</c>.</summary>
    /// <value>The default is null: <c>{Root}__ao__/owner</c>.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public string? Election { get; set => field = Sources.ByCode(value); }

    /// <summary>The members are the keys <c>{Members}/{MemberId}</c>.</summary>
    /// <value>The default is null: <c>{Root}__ao__/member</c>.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public string? Members { get; set => field = Sources.ByCode(value); }

    /// <summary>The path below each prefix that belongs to the orchestrator.</summary>
    /// <value>The default is <c>__ao__</c>; 1 to 4 segments.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public string ReservedPath { get; set => field = Sources.ByCode(value); } = ReservedKeys.DefaultPath;

    /// <summary>The name of this process among the members.</summary>
    /// <value>The default is empty: the machine's name, the process id and something random. One segment of up to 128
    /// characters.</value>
    public string MemberId { get; set => field = Sources.ByCode(value); } = "";

    /// <summary>Identifies the build of the program, such as a commit or an image tag. During a rolling deploy, jobs
    /// prefer the processes of the new build, so that each job moves only once.</summary>
    /// <value>The default is null: the module id of the entry assembly. Up to 128 characters.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public string? BuildId { get; set => field = Sources.ByCode(value); }

    /// <summary>
    /// The address at which others reach this process; visible to members and to observers of the election.
    /// </summary>
    /// <value>The default is empty.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public string Address { get; set => field = Sources.ByCode(value); } = "";

    /// <summary>Reads and writes the information that members publish.</summary>
    /// <value>The default is JSON.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public ICodec<MemberInfo> MemberCodec { get; set; } = MemberInfoCodec.Instance;

    /// <summary>How long etcd waits for a silent member before others can take over.</summary>
    /// <value>The default is 10 seconds; 2 seconds to 1 hour, in whole seconds.</value>
    [Allowed("2s", "1h", InSeconds = true)]
    public TimeSpan SessionTtl { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>How long before its lease expires the member stops working.</summary>
    /// <value>The default is null: a fifth of <see cref="SessionTtl"/>. 0.2 seconds to half of it.</value>
    [Allowed("200ms", "session-ttl / 2")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan? LeaseMargin { get; set => field = Sources.ByCode(value); }

    /// <summary>The maximum number of campaigns per second, whatever their cause.</summary>
    /// <value>The default is 1; 0.05 to 10.</value>
    [Allowed("0.05", "10")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public double CampaignRate { get; set => field = Sources.ByCode(value); } = 1;

    /// <summary>How many campaigns may run back to back.</summary>
    /// <value>The default is 2; 1 to 10.</value>
    [Allowed("1", "10")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int CampaignBurst { get; set => field = Sources.ByCode(value); } = 2;

    /// <summary>How long a new leader waits if the old leader's key was deleted without a resignation.</summary>
    /// <value>The default is 0; 0 to <see cref="SessionTtl"/>. Failover after a crash takes that much longer.</value>
    [Allowed("0s", "session-ttl")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan TakeoverDelay { get; set => field = Sources.ByCode(value); }

    /// <summary>How long until another session is opened after two were lost.</summary>
    /// <value>The default is 20 seconds; 1 second to 10 minutes.</value>
    [Allowed("1s", "10m")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan RestartInterval { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(20);

    /// <summary>How many sessions may run back to back.</summary>
    /// <value>The default is 2; 1 to 10.</value>
    [Allowed("1", "10")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int RestartBurst { get; set => field = Sources.ByCode(value); } = 2;

    /// <summary>How many durable commands, reminders and dead letters all jobs together may have. One above 1 KiB
    /// counts as 4, 16 or 64. Beyond it, only jobs that keep up with their commands take more.</summary>
    /// <value>The default is 250,000; 1 to 100,000,000.</value>
    [Allowed("1", "100000000")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int TotalInboxLimit { get; set => field = Sources.ByCode(value); } = 250_000;

    /// <summary>The quota of an etcd that does not report it, as before 3.6. Durable commands and reminders are refused
    /// while etcd uses four fifths of it, and an alert says so. A process that has the default uses the leader's value.
    /// </summary>
    /// <value>The default is 2 GiB, as in etcd; 1 MiB to 1024 GiB.</value>
    [Allowed("1MiB", "1024GiB")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public long AssumedQuotaBytes { get; set => field = Sources.ByCode(value); } = 2L << 30;

    /// <summary>How long a leader that resigns may take to commit its last groups.</summary>
    /// <value>The default is 5 seconds; 0 to 10 minutes.</value>
    [Allowed("0s", "10m")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan ResignDrain { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(5);

    /// <summary>How long a reactor that has finished may take to commit its last groups.</summary>
    /// <value>The default is 30 seconds; 0 to 10 minutes.</value>
    [Allowed("0s", "10m")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan FinishTimeout { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(30);

    /// <summary>How long reactors may take to hand their work over when the process stops.</summary>
    /// <value>The default is 30 seconds; 0 to 10 minutes.</value>
    [Allowed("0s", "10m")]
    public TimeSpan DrainTimeout { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long the drain waits for the services that the host stops first, such as a web server with requests under
    /// way. It begins earlier if they have stopped.
    /// </summary>
    /// <value>The default is 5 seconds; 0 to 10 minutes.</value>
    [Allowed("0s", "10m")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan DrainDelay { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(5);

    /// <summary>How often the leader compacts etcd, each time to the revision of one interval ago. It compacts
    /// sooner when etcd uses half of its quota. That removes the history of all keys, also those of other applications.
    /// The embedded etcd does not need it. With authentication it needs the role root, so prefer etcd's own
    /// <c>--auto-compaction-retention</c>.</summary>
    /// <value>The default is null: never. 1 second to 24 hours.</value>
    [Allowed("1s", "24h")]
    public TimeSpan? CompactionInterval { get; set => field = Sources.ByCode(value); }

    /// <summary>How long one request to etcd may take.</summary>
    /// <value>The default is 5 seconds; 0.1 seconds to 1 minute.</value>
    [Allowed("100ms", "1m")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan RequestTimeout { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(5);

    /// <summary>How long one transaction may take until its answer counts as lost.</summary>
    /// <value>The default is 10 seconds; 0.1 seconds to 1 minute.</value>
    [Allowed("100ms", "1m")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan TxnTimeout { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>How long <see cref="IOrchestrator.AskAsync"/> waits for an answer.</summary>
    /// <value>
    /// The default is 10 seconds; 0.1 seconds to 10 minutes. If it is set, even to that, a follower withdraws a write
    /// or an input after half of it. If not, these wait 10 seconds longer than the replacement of a dead leader takes.
    /// </value>
    [Allowed("100ms", "10m")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan AskTimeout { get; set => field = Sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>The version of the stored keys that this program understands.</summary>
    /// <remarks>While members of an older version run, this process is ready, but runs no reactor and refuses writes.
    /// When the last of them has left, the keys are migrated; see <see cref="AddMigration"/>.</remarks>
    /// <value>The default is 1; 1 at least.</value>
    [Allowed("1", "")]
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int SchemaVersion { get; set => field = Sources.ByCode(value); } = 1;

    /// <summary>Stops the host when the orchestrator cannot continue, instead of running on as unhealthy.</summary>
    /// <value>The default is true.</value>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool StopHostOnFailure { get; set => field = Sources.ByCode(value); } = true;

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

    /// <summary>See <c>AddSchedule</c>. They join <see cref="Jobs"/> when the options have been checked.</summary>
    internal List<ScheduleDefinition> Schedules { get; } = [];

    /// <summary>See <c>RemoveSchedule</c>.</summary>
    internal SortedSet<string> RemovedSchedules { get; } = new(StringComparer.Ordinal);

    /// <summary>See <c>AddLeaderActor</c>.</summary>
    internal List<JobKind> LeaderActors { get; } = [];

    /// <summary>See <c>AddMessage</c>.</summary>
    internal List<InputCodec> Messages { get; } = [];

    /// <summary>What an entity's command of a type gets instead of the default, unless it is in
    /// <see cref="Messages"/>. Their names need not be unique.</summary>
    internal Dictionary<Type, InputCodec> DefaultCodecs { get; } = [];

    /// <summary>Whether it needs a host of jobs. A leader's actor is run by that, too.</summary>
    internal bool HasJobs => Jobs.Count > 0 || RunsJobs;

    /// <summary>Whether it is more than a client of jobs.</summary>
    internal bool RunsJobs =>
        Schedules.Count + RemovedSchedules.Count + LeaderActors.Count > 0 || Jobs.Exists(kind => !kind.IsClient);

    /// <summary>Whether repeated crashes start the search for a job that causes them. The test kit turns that off,
    /// because it would delay the jobs of the processes that a test kills on purpose.</summary>
    internal bool FindsCrashingJobs { get; set; } = true;

    /// <summary>See <c>AddActor</c>.</summary>
    internal List<ActorRegistration> Shells { get; } = [];

    /// <summary>The steps that bring stored keys from version to version, see <c>AddMigration</c>.</summary>
    internal List<MigrationStep> Migrations { get; } = [];

    /// <summary>The keys of what it runs, which <see cref="Hosting.HostSecrets"/> keeps from feeds.</summary>
    internal List<string> Secrets { get; } = [];
}

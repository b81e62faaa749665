using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator;

/// <summary>The rarely needed part of <see cref="OrchestratorOptions"/>.</summary>
/// <example><code>o.Advanced.AskTimeout = TimeSpan.FromSeconds(30);</code></example>
public sealed class AdvancedOrchestratorOptions
{
    private readonly OptionSources _sources;

    internal AdvancedOrchestratorOptions(OptionSources sources) => _sources = sources;

    /// <summary>The prefix under which the orchestrator keeps what its members share: candidates, members, schema
    /// version.</summary>
    /// <value>The default is null: the prefix of the first reactor, or <c>/{name}/</c> without one.</value>
    public KeyPrefix? Root { get; set => field = _sources.ByCode(value); }

    /// <summary>The members are the keys <c>{Members}/{MemberId}</c>.</summary>
    /// <value>The default is null: <c>{Root}__ao__/member</c>.</value>
    public string? Members { get; set => field = _sources.ByCode(value); }

    /// <summary>The path below each prefix that belongs to the orchestrator.</summary>
    /// <value>The default is <c>__ao__</c>; 1 to 4 segments.</value>
    public string ReservedPath { get; set => field = _sources.ByCode(value); } = ReservedKeys.DefaultPath;

    /// <summary>Identifies the build of the program, such as a commit or an image tag. During a rolling deploy, jobs
    /// prefer the processes of the new build, so that each job moves only once.</summary>
    /// <value>The default is null: the module id of the entry assembly. Up to 128 characters.</value>
    public string? BuildId { get; set => field = _sources.ByCode(value); }

    /// <summary>
    /// The address at which others reach this process; visible to members and to observers of the election.
    /// </summary>
    /// <value>The default is empty.</value>
    public string Address { get; set => field = _sources.ByCode(value); } = "";

    /// <summary>Reads and writes the information that members publish.</summary>
    /// <value>The default is JSON.</value>
    public ICodec<MemberInfo> MemberCodec { get; set; } = MemberInfoCodec.Instance;

    /// <summary>How long before its lease expires the member stops working.</summary>
    /// <value>The default is null: a fifth of <see cref="OrchestratorOptions.SessionTtl"/>. 0.2 seconds to half of it.
    /// </value>
    [Allowed("200ms", "session-ttl / 2")]
    public TimeSpan? LeaseMargin { get; set => field = _sources.ByCode(value); }

    /// <summary>The maximum number of campaigns per second, whatever their cause.</summary>
    /// <value>The default is 1; 0.05 to 10.</value>
    [Allowed("0.05", "10")]
    public double CampaignRate { get; set => field = _sources.ByCode(value); } = 1;

    /// <summary>How many campaigns may run back to back.</summary>
    /// <value>The default is 2; 1 to 10.</value>
    [Allowed("1", "10")]
    public int CampaignBurst { get; set => field = _sources.ByCode(value); } = 2;

    /// <summary>How long a new leader waits if the old leader's key was deleted without a resignation.</summary>
    /// <value>The default is 0; 0 to <see cref="OrchestratorOptions.SessionTtl"/>. Failover after a crash takes that
    /// much longer.</value>
    [Allowed("0s", "session-ttl")]
    public TimeSpan TakeoverDelay { get; set => field = _sources.ByCode(value); }

    /// <summary>How long until another session is opened after two were lost.</summary>
    /// <value>The default is 20 seconds; 1 second to 10 minutes.</value>
    [Allowed("1s", "10m")]
    public TimeSpan RestartInterval { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(20);

    /// <summary>How many sessions may run back to back.</summary>
    /// <value>The default is 2; 1 to 10.</value>
    [Allowed("1", "10")]
    public int RestartBurst { get; set => field = _sources.ByCode(value); } = 2;

    /// <summary>How many durable commands, reminders and dead letters all jobs together may have. One above 1 KiB
    /// counts as 4, 16 or 64. Beyond it, only jobs that keep up with their commands take more.</summary>
    /// <value>The default is 250,000; 1 to 100,000,000.</value>
    [Allowed("1", "100000000")]
    public int TotalInboxLimit { get; set => field = _sources.ByCode(value); } = 250_000;

    /// <summary>The memory in this process for the ids of commands, active entities, their uncommitted turns and the
    /// bodies of waiting commands. A partition is declined if the ids would take over seven eighths. Beyond the rest,
    /// idle entities are passivated, and others wait.</summary>
    /// <value>The default is 0 B, which means half of the heap limit, and at most a quarter of the heap limit for all
    /// but the ids; 0 B to 1024 GiB.</value>
    [Allowed("0B", "1024GiB")]
    public long EntityMemoryBytes { get; set => field = _sources.ByCode(value); }

    /// <summary>The quota of an etcd that does not report it, as before 3.6. Durable commands and reminders are refused
    /// while etcd uses four fifths of it, and an alert says so. A process that has the default uses the leader's value.
    /// </summary>
    /// <value>The default is 2 GiB, as in etcd; 1 MiB to 1024 GiB.</value>
    [Allowed("1MiB", "1024GiB")]
    public long AssumedQuotaBytes { get; set => field = _sources.ByCode(value); } = 2L << 30;

    /// <summary>How long a leader that resigns may take to commit its last groups.</summary>
    /// <value>The default is 5 seconds; 0 to 10 minutes.</value>
    [Allowed("0s", "10m")]
    public TimeSpan ResignDrain { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(5);

    /// <summary>How long a reactor that has finished may take to commit its last groups.</summary>
    /// <value>The default is 30 seconds; 0 to 10 minutes.</value>
    [Allowed("0s", "10m")]
    public TimeSpan FinishTimeout { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long the drain waits for the services that the host stops first, such as a web server with requests under
    /// way. It begins earlier if they have stopped.
    /// </summary>
    /// <value>The default is 5 seconds; 0 to 10 minutes.</value>
    [Allowed("0s", "10m")]
    public TimeSpan DrainDelay { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(5);

    /// <summary>How long one request to etcd may take.</summary>
    /// <value>The default is 5 seconds; 0.1 seconds to 1 minute.</value>
    [Allowed("100ms", "1m")]
    public TimeSpan RequestTimeout { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(5);

    /// <summary>How long one transaction may take until its answer counts as lost.</summary>
    /// <value>The default is 10 seconds; 0.1 seconds to 1 minute.</value>
    [Allowed("100ms", "1m")]
    public TimeSpan TxnTimeout { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>How long <see cref="IOrchestrator.AskAsync"/> waits for an answer.</summary>
    /// <value>
    /// The default is 10 seconds; 0.1 seconds to 10 minutes. If it is set, even to that, a follower withdraws a write
    /// or an input after half of it. If not, these wait 10 seconds longer than the replacement of a dead leader takes.
    /// </value>
    [Allowed("100ms", "10m")]
    public TimeSpan AskTimeout { get; set => field = _sources.ByCode(value); } = TimeSpan.FromSeconds(10);

    /// <summary>The version of the stored keys that this program understands.</summary>
    /// <remarks>While members of an older version run, this process is ready, but runs no reactor and refuses writes.
    /// When the last of them has left, the keys are migrated; see <see cref="OrchestratorOptions.AddMigration"/>.
    /// </remarks>
    /// <value>The default is 1; 1 at least.</value>
    [Allowed("1", "")]
    public int SchemaVersion { get; set => field = _sources.ByCode(value); } = 1;

    /// <summary>Stops the host when the orchestrator cannot continue, instead of running on as unhealthy.</summary>
    /// <value>The default is true.</value>
    public bool StopHostOnFailure { get; set => field = _sources.ByCode(value); } = true;
}

using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Dashboard;

/// <summary>What a dashboard shows, and what it may change.</summary>
/// <remarks>
/// They are read from the section <c>ActorOrchestratorDashboard</c> of the host's configuration; values set in code
/// take precedence. All errors in them are reported together, when the dashboard is mapped.
/// </remarks>
public sealed class DashboardOptions
{
    /// <summary>The name of the section in the host's configuration.</summary>
    public const string SectionName = WebOptions.SectionName;

    /// <summary>The name of the <see cref="HttpClient"/> that calls other members. Configure it with
    /// <c>AddHttpClient</c> if their dashboards require credentials.</summary>
    public const string HttpClientName = WebOptions.HttpClientName;

    /// <summary>Creates the default options, which are read-only.</summary>
    public DashboardOptions() => Web = new WebOptions { Modules = [new TasksModule(this), new FeedsModule(this)] };

    /// <summary>Whether page and API may change anything: resign, pause, unlock, put a key.</summary>
    /// <value>The default is false; such requests are then refused with AO-API-9501.</value>
    public bool AllowCommands { get => Web.AllowCommands; set => Web.AllowCommands = value; }

    /// <summary>An authorization policy of the host that a caller must also meet to change anything. It is evaluated
    /// for <c>HttpContext.User</c>.</summary>
    /// <value>The default is null: every caller who may see the dashboard.</value>
    public string? CommandPolicy { get => Web.CommandPolicy; set => Web.CommandPolicy = value; }

    /// <summary>The name of the orchestrator whose cluster is shown.</summary>
    /// <value>The default is null: the only one of the host.</value>
    public string? Orchestrator { get => Web.Orchestrator; set => Web.Orchestrator = value; }

    /// <summary>
    /// Shows a cluster that this process is not a member of: its root, such as <c>/shop/</c>. The dashboard then uses
    /// the container's <see cref="IEtcdClient"/>, and has no routes for a local member.
    /// </summary>
    /// <value>The default is null: the cluster of <see cref="Orchestrator"/>.</value>
    public string? Root { get => Web.Root; set => Web.Root = value; }

    /// <summary>The migration cluster to show, with the options that its masters have.</summary>
    /// <value>The default is null: the cluster NAME if the root is <c>/dm/NAME/</c>, else none.</value>
    public MigrationOptions? Migration { get; set; }

    /// <summary>The name of the cluster whose changefeeds are shown.</summary>
    /// <value>The default is null: NAME if the root is <c>/cdc/NAME/</c>, else none.</value>
    public string? FeedCluster { get; set; }

    /// <summary>
    /// More prefixes whose keys are shown, besides those of the cluster. An empty string shows all of etcd.
    /// </summary>
    public IList<string> KeyPrefixes => Web.KeyPrefixes;

    /// <summary>The path at which other members have their dashboard, below the address that each publishes.</summary>
    /// <value>The default is null: the path at which this one is mapped.</value>
    public string? MemberPath { get => Web.MemberPath; set => Web.MemberPath = value; }

    /// <summary>The interval between polls of the cluster. It grows if reading the keys is slow.</summary>
    /// <value>The default is 1 second; 10 milliseconds to 1 minute.</value>
    public TimeSpan Interval { get => Web.Interval; set => Web.Interval = value; }

    /// <summary>
    /// Whether the cluster is polled from the start, so that charts have history when the page is opened.
    /// </summary>
    /// <value>The default is false: from the first request until 15 minutes after the last.</value>
    public bool AlwaysPoll { get => Web.AlwaysPoll; set => Web.AlwaysPoll = value; }

    /// <summary>Holds the options that do not concern tasks or feeds.</summary>
    internal WebOptions Web { get; }

    /// <summary>Tasks and feeds of one name are one cluster, whichever of them the root is of: <c>ao node</c>. An
    /// application may have no right to read beside its root.</summary>
    internal bool ShowsTasksAndFeeds { get => Web.HasCompanion; set => Web.HasCompanion = value; }

    /// <summary>The sinks that a check of a feed can try.</summary>
    internal ImmutableDictionary<string, Func<SinkContext, IChangeSink>> Sinks { get; set; } = CaptureScope.BuiltIn;

    /// <summary>What the check of a feed may resolve.</summary>
    internal ReferencePolicy References { get; set; } = ReferencePolicy.Unconfined;

    /// <summary>Restricts what <c>${file:PATH}</c> and <c>${env:NAME}</c> may name when the API checks a feed. By
    /// default, the restriction of a capture in the same host applies, if there is one.</summary>
    /// <inheritdoc cref="ChangeCaptureOptions.ConfineReferences" path="/param|/exception"/>
    public void ConfineReferences(string? folder, string? variablePrefix) =>
        References = References.Confine(folder, variablePrefix);
}

using ActorOrchestrator.Dashboard;

namespace ActorOrchestrator.Web;

/// <summary>What a dashboard shows, and what it may change.</summary>
/// <remarks>
/// They are read from the section <c>ActorOrchestratorDashboard</c> of the host's configuration; values set in code
/// take precedence. All errors in them are reported together, when the dashboard is mapped.
/// </remarks>
public sealed class WebOptions
{
    /// <summary>The name of the section in the host's configuration.</summary>
    public const string SectionName = "ActorOrchestratorDashboard";

    /// <summary>The name of the <see cref="HttpClient"/> that calls other members. Configure it with
    /// <c>AddHttpClient</c> if their dashboards require credentials.</summary>
    public const string HttpClientName = "ActorOrchestrator.Dashboard";

    /// <summary>Whether page and API may change anything: resign, pause, unlock, put a key.</summary>
    /// <value>The default is false; such requests are then refused with AO-API-9501.</value>
    public bool AllowCommands { get; set; }

    /// <summary>An authorization policy of the host that a caller must also meet to change anything. It is evaluated
    /// for <c>HttpContext.User</c>.</summary>
    /// <value>The default is null: every caller who may see the dashboard.</value>
    public string? CommandPolicy { get; set; }

    /// <summary>The name of the orchestrator whose cluster is shown.</summary>
    /// <value>The default is null: the only one of the host.</value>
    public string? Orchestrator { get; set; }

    /// <summary>
    /// Shows a cluster that this process is not a member of: its root, such as <c>/shop/</c>. The dashboard then uses
    /// the container's <see cref="IEtcdClient"/>, and has no routes for a local member.
    /// </summary>
    /// <value>The default is null: the cluster of <see cref="Orchestrator"/>.</value>
    public string? Root { get; set; }

    /// <summary>
    /// More prefixes whose keys are shown, besides those of the cluster. An empty string shows all of etcd.
    /// </summary>
    public IList<string> KeyPrefixes { get; } = [];

    /// <summary>The path at which other members have their dashboard, below the address that each publishes.</summary>
    /// <value>The default is null: the path at which this one is mapped.</value>
    public string? MemberPath { get; set; }

    /// <summary>The interval between polls of the cluster. It grows if reading the keys is slow.</summary>
    /// <value>The default is 1 second; 10 milliseconds to 1 minute.</value>
    public TimeSpan Interval { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Whether the cluster is polled from the start, so that charts have history when the page is opened.
    /// </summary>
    /// <value>The default is false: from the first request until 15 minutes after the last.</value>
    public bool AlwaysPoll { get; set; }

    /// <summary>Only the routes of the own member, and no page: <c>ao node</c>.</summary>
    internal bool IsMemberOnly { get; set; }

    /// <summary>The members below a module's root belong to the cluster too: <c>ao</c>.</summary>
    internal bool HasCompanion { get; set; }

    /// <summary>A second orchestrator of this process, and the path of its member routes: <c>ao node</c>.</summary>
    internal (string Orchestrator, string Path)? Twin { get; set; }

    /// <summary>Whether the own member enters the <see cref="Dashboard.Reading.Roster"/>.</summary>
    internal bool IsMissed { get; set; } = true;

    /// <summary>The own member takes commands of programs whatever <see cref="AllowCommands"/> is: <c>ao node</c>.
    /// </summary>
    internal bool ObeysPrograms { get; set; }

    /// <summary>Whether the token may travel to a member in plaintext beyond loopback: <c>ao --insecure</c>.</summary>
    internal bool Insecure { get; set; }

    /// <summary>Further CAs of the members: <c>ao --cacert</c>.</summary>
    internal string? CaFile { get; set; }

    internal ImmutableArray<IWebModule> Modules { get; init; } = [];
}

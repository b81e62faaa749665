using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>What <c>ao dev</c> starts.</summary>
internal sealed record DevSetting
{
    /// <summary>How many members.</summary>
    public required int Nodes { get; init; }

    /// <summary>An etcd that runs already; null for an own one.</summary>
    public EtcdAddress? Etcd { get; init; }

    /// <summary>Whether the own one is the etcd that is installed, instead of the server that is in ao.</summary>
    public bool IsRealEtcd { get; init; }

    /// <summary>How many members the own one has.</summary>
    public int EtcdMembers { get; init; } = 1;

    /// <summary>Whether sources and target are MariaDB servers, instead of files.</summary>
    public bool HasDatabases { get; init; }

    /// <summary>The migration cluster that is started.</summary>
    public MigrationOptions Migration { get; init; } = new();

    /// <summary>The cluster of captures that is started instead; null for none.</summary>
    public FeedKeys? Feeds { get; init; }

    /// <summary>Whether the members run <see cref="CounterJobs"/> instead.</summary>
    public bool HasJobs { get; init; }

    /// <summary>Whether the members run <see cref="CounterJobs"/> beside the merge, under its root.</summary>
    public bool HasJobsBesideMerge { get; init; }

    /// <summary>Below which the cluster has its keys.</summary>
    public KeyPrefix Root => HasJobs ? CounterJobs.Root : Feeds?.Root ?? DmKeys.Of(Migration.Cluster).Root;

    /// <summary>What its members are started with.</summary>
    public string Work => this switch
    {
        { HasJobs: true } => "jobs",
        { Feeds: not null } => "cdc",
        { HasJobsBesideMerge: true } => "dm,jobs",
        _ => "dm",
    };

    /// <summary>Where everything keeps its data; null for a folder that is deleted afterwards.</summary>
    public string? Data { get; init; }

    public ClusterSecret Secret { get => field ??= ClusterSecret.Find(); init; }

    /// <summary>Whether its own etcd serves plaintext.</summary>
    public bool Insecure { get; init; }

    /// <summary>The variables with which members find the secret and log in to etcd; null for none.</summary>
    public IReadOnlyDictionary<string, string>? Variables { get; init; }

    /// <summary>Whether the web page is served.</summary>
    public bool HasDashboard { get; init; } = true;

    /// <summary>Its port; null for the usual one, or a free one if that is taken.</summary>
    public int? DashboardPort { get; init; }

    /// <summary>Whether the page may change things.</summary>
    public bool AllowsCommands { get; init; }

    /// <summary>Whether it ends by itself when all is merged.</summary>
    public required bool IsOnce { get; init; }

    /// <summary>How long the sources rest between two parts of their events.</summary>
    public required TimeSpan Pace { get; init; }

    /// <summary>Events of a source between two changes of a schema.</summary>
    public int Rows { get; init; } = Limits.DevRows;

    /// <summary>How many sources each member serves, so that a few members can serve all.</summary>
    public int CapacityFor(int sources)
    {
        // The merge must also finish without the leader that is killed.
        int survivors = HasJobsBesideMerge && Nodes > 1 ? Nodes - 1 : Nodes;
        return (sources + survivors - 1) / survivors;
    }
}

namespace ActorOrchestrator.DataMigration;

/// <summary>How a migration cluster behaves. All its members need the same.</summary>
public sealed record MigrationOptions
{
    /// <summary>The cluster: several can share a store.</summary>
    /// <value>The default is <c>default</c>; 1 to 32 of a-z, 0-9 and <c>-</c>.</value>
    public string Cluster { get; init; } = "default";

    /// <summary>A <see cref="MigrationClient"/> encrypts passwords with it, and workers decrypt them.</summary>
    /// <value>The default is null: the cluster secret in the file that <c>AO_SECRET_KEY_FILE</c> names. If etcd is on
    /// loopback, the user's own secret is enough.</value>
    public SecretKey? SecretKey { get; init; }

    /// <summary>How long a source waits for its lost worker to return before it moves to another one.</summary>
    /// <value>The default is 0; 0 to 1 hour.</value>
    public TimeSpan HoldForLast { get; init; }

    /// <summary>A worker that was lost this many times within <see cref="FlapWindow"/> is chosen last.</summary>
    /// <value>The default is 0: disabled. 0 to 8.</value>
    public int FlapLosses { get; init; }

    /// <summary>See <see cref="FlapLosses"/>.</summary>
    /// <value>The default is 5 minutes; 1 second to 1 day.</value>
    public TimeSpan FlapWindow { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>After this long without a loss, a worker is chosen normally again.</summary>
    /// <value>The default is 1 minute; 1 second to 1 day.</value>
    public TimeSpan FlapQuiet { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The maximum number of automatic moves of one source per minute.</summary>
    /// <value>The default is 0: without a limit. 0 to 16.</value>
    public int MovesPerMinuteMax { get; init; }

    /// <summary>How many sources one tick places; others follow in the next ones.</summary>
    /// <value>The default is 2,000; 1 to 5,000.</value>
    public int MovesPerTickMax { get; init; } = 2_000;

    /// <summary>How long the tasks of a source that is transferred may take to pause.</summary>
    /// <value>The default is 55 seconds; 1 second to 1 hour.</value>
    public TimeSpan TransferPauseTimeout { get; init; } = TimeSpan.FromSeconds(55);

    /// <summary>How long an unlock waits for a worker to act.</summary>
    /// <value>The default is 10 seconds; 1 second to 10 minutes.</value>
    public TimeSpan UnlockWait { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A lock that is older is shown as stuck.</summary>
    /// <value>The default is 10 minutes; 1 second to 1 day.</value>
    public TimeSpan StuckAfter { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>Whether DDLs in optimistic mode wait until all sources of their task have registered their
    /// tables.</summary>
    /// <value>The default is true.</value>
    public bool RequireAllTables { get; init; } = true;

    /// <summary>A leader that cannot begin within this time, or cannot write to the store for longer, makes way for
    /// another member.</summary>
    /// <value>The default is 30 seconds; 1 second to 10 minutes.</value>
    public TimeSpan StartTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The same options, with the cluster secret of a client if they have no key.</summary>
    internal MigrationOptions WithKeyOf(Func<Etcd.IEtcdClient?> client) =>
        SecretKey is null ? this with { SecretKey = SecretKey.OfCluster(client) } : this;
}

using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.ChangeCapture.Keys;

/// <summary>The keys of one cluster of captures.</summary>
internal sealed class FeedKeys
{
    /// <summary>What the keys of all clusters begin with.</summary>
    public const string Above = "/cdc/";

    /// <exception cref="ArgumentException">The name cannot be that of a cluster.</exception>
    public FeedKeys(string cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        Cluster = FeedReader.IsName(cluster) && !cluster.Contains('_')
            ? cluster
            : throw new ArgumentException($"'{cluster}' is not 1 to 63 of a-z, 0-9 and -.", nameof(cluster));
        Root = KeyPrefix.Of($"{Above}{cluster}/");
        Work = Root.Below("work/");
        Restore = new RestoreGuard(Work.Key("restore"), Work.Below("feed/"));
        var schema = KeySchema.Under(Root);
        Feeds = schema.Table<string, Stored<FeedRecord>>(
            "work/feed/{name}", new StoredCodec<FeedRecord>(), KeyScope.Shared);
        Assignments = schema.Table<string, Stored<AssignmentRecord>>(
            "work/assignment/{name}", new StoredCodec<AssignmentRecord>());
        Captures = schema.Table<string, Stored<CaptureRecord>>(
            "work/capture/{id}", new StoredCodec<CaptureRecord>(), KeyScope.Shared);
        Statuses = schema.Table<string, Stored<StatusRecord>>(
            "status/{name}", new StoredCodec<StatusRecord>(), KeyScope.Shared);
        Definitions = schema.Table<string, Stored<DefinitionPage>>(
            "definitions/{page}", new StoredCodec<DefinitionPage>(), KeyScope.Shared);
    }

    public string Cluster { get; }

    public KeyPrefix Root { get; }

    /// <summary>All that a capture watches.</summary>
    public KeyPrefix Work { get; }

    public RestoreGuard Restore { get; }

    /// <summary>Written by users.</summary>
    public KeyFamily<string, Stored<FeedRecord>> Feeds { get; }

    /// <summary>Written by the owner, or by the capture that hands the feed over. The revision of its last change is
    /// the feed's epoch.</summary>
    public KeyFamily<string, Stored<AssignmentRecord>> Assignments { get; }

    /// <summary>Written by each capture under its session, and deleted when it has stopped its feeds. The owner
    /// adds handovers to it.</summary>
    public KeyFamily<string, Stored<CaptureRecord>> Captures { get; }

    /// <summary>Written by a feed's processor, while the epoch is its own.</summary>
    public KeyFamily<string, Stored<StatusRecord>> Statuses { get; }

    /// <summary>Written like the statuses, as <c>{feed}.{digest}</c>.</summary>
    public KeyFamily<string, Stored<DefinitionPage>> Definitions { get; }
}

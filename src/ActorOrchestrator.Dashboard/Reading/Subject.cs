using ActorOrchestrator.DataMigration;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>The cluster that a dashboard shows, and where its keys are.</summary>
internal sealed record Subject
{
    /// <summary>It is not disposed of.</summary>
    public required IEtcdClient Etcd { get; init; }

    public required KeyPrefix Root { get; init; }

    /// <summary>The segment that marks an orchestrator's own keys.</summary>
    public required string ReservedPath { get; init; }

    /// <summary>The candidates' keys.</summary>
    public required KeyRange Election { get; init; }

    /// <summary>What the members' keys begin with, without the last slash.</summary>
    public required string MembersPath { get; init; }

    /// <summary>The key in which a leader that resigns leaves its term.</summary>
    public required ByteString Resigned { get; init; }

    public required ICodec<MemberInfo> Codec { get; init; }

    /// <summary>The member in this process; null if there is none.</summary>
    public OwnMember? Own { get; init; }

    /// <summary>Null if no migration cluster is shown.</summary>
    public MigrationOptions? Migration { get; init; }

    /// <summary>Null if no feeds are shown.</summary>
    public string? FeedCluster { get; init; }

    /// <summary>The cluster that runs the feeds of this one's tasks, or the reverse; null if it is not shown.</summary>
    public Subject? Companion { get; init; }

    /// <summary>Below which keys may be read.</summary>
    public required ImmutableArray<ByteString> KeyPrefixes { get; init; }

    public KeyRange Members => KeyRange.Prefix(MembersPath + "/");

    public Roster Roster => new(Etcd, Root, ReservedPath);

    public JobClient Jobs() => new(Etcd, Root, ReservedPath);

    /// <summary>What a member's or a candidate's key says of its member.</summary>
    public MemberInfo MemberOf(KeyValue pair) => Running.Context.OrchestratorSetting.MemberOf(pair, Codec);
}

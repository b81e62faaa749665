using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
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

    /// <summary>All modules of the host, also those that show nothing for this cluster.</summary>
    public ImmutableArray<IWebModule> Modules { get; init; } = [];

    /// <summary>The cluster below a module's root, whose members are shown too; null if there is none.</summary>
    public Subject? Companion { get; init; }

    /// <summary>Below which keys may be read.</summary>
    public required ImmutableArray<ByteString> KeyPrefixes { get; init; }

    public IEnumerable<IWebModule> ShownModules => Modules.Where(module => module.RootOf(Root) is not null);

    public KeyRange Members => KeyRange.Prefix(MembersPath + "/");

    public KeyRange Retrying => KeyRange.Prefix(new ReservedKeys(Root, ReservedPath).Retrying);

    public Roster Roster => new(Etcd, Root, ReservedPath);

    public JobClient Jobs() => new(Etcd, Root, ReservedPath);

    public JobSummaryReader CreateJobReader(TimeProvider time) =>
        new(Etcd, new JobKeys(new ReservedKeys(Root, ReservedPath).Root), time);

    public ScheduleClient Schedules() => new(Etcd, Root, ReservedPath);

    /// <summary>What a member's or a candidate's key says of its member.</summary>
    public MemberInfo MemberOf(KeyValue pair) => Context.OrchestratorSetting.MemberOf(pair, Codec);
}

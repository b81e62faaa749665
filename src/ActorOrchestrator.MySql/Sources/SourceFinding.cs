using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>What can be wrong with a source. Tasks and feeds give each its code and its weight.</summary>
internal enum SourceProblem
{
    NoLog,
    StatementFormat,
    PartialRows,
    NoGtids,
    NoServerId,
    MissingPrivilege,
    ReplicaDoesNotLog,
    LogFilter,
    ReplicaFilter,
    ReplicationStands,
    ShortRetention,
    Cascade,
    SystemVersioned,
}

/// <summary>A problem of a source.</summary>
/// <param name="Problem">Which one.</param>
/// <param name="Text">Sentences that follow the server's name and a colon, and end with what to do.</param>
internal sealed record SourceFinding(SourceProblem Problem, string Text);

/// <summary>What a reader asks of a log.</summary>
/// <param name="Reads">Whether it reads a table. An empty table stands for a schema.</param>
internal sealed record SourceNeeds(Func<QualifiedName, bool> Reads)
{
    /// <summary>Whether rows have to come whole.</summary>
    public bool FullRows { get; init; }

    public bool Gtids { get; init; }

    /// <summary>Schemas that it will read, whether or not they have tables yet.</summary>
    public ImmutableArray<string> Schemas { get; init; } = [];
}

/// <summary>All that <see cref="SourceCheck"/> judges.</summary>
internal sealed record SourceState(ServerProfile Server, Replication Replication)
{
    /// <summary>Null if there is no log, or the account may not ask.</summary>
    public LogStatus? Log { get; init; }

    /// <summary>MySQL: the transactions that it has, but not in its log. Null until the first poll.</summary>
    public GtidSet? Purged { get; init; }

    public Grants Grants { get; init; } = new([]);

    /// <summary>As GRANT takes it.</summary>
    public string Account { get; init; } = "";

    /// <summary>The <c>binlog retention hours</c> of RDS and Aurora, 0 for none; null if they are not known.</summary>
    public int? RetentionHours { get; init; }

    /// <summary>Those that are read.</summary>
    public ImmutableDictionary<QualifiedName, SourceTable> Tables { get; init; } = [];

    /// <summary>How long the log is kept; null for ever, or if that is not known.</summary>
    public TimeSpan? Retention => RetentionHours is { } hours ? TimeSpan.FromHours(hours) : Server.LogExpiry;

    /// <summary>Whether a table can come to be without a trace in the log.</summary>
    public bool HasFilters =>
        Log is not (null or { DoDb: "", IgnoreDb: "" }) || Replication.Filters.Any(filter => !filter.IsEmpty);
}

/// <summary>What the log does not tell about the rows of a table.</summary>
internal readonly record struct SourceTable(bool IsVersioned = false, bool HasCascade = false);

using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Relaying;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Everything that the runners of a worker are to do now. What is not in it ends.</summary>
/// <param name="Incarnation">Of the session that vouches for it.</param>
internal sealed record CrewOrders(string Incarnation)
{
    // Before None, which is made of it.
    private static ImmutableSortedDictionary<SubtaskId, SubtaskOrder> NoOrders { get; } =
        ImmutableSortedDictionary.Create<SubtaskId, SubtaskOrder>(SubtaskOrder.ById);

    public static CrewOrders None { get; } = new("");

    public ImmutableSortedDictionary<SubtaskId, SubtaskOrder> Subtasks { get; init; } = NoOrders;
}

/// <summary>What one runner is to do now.</summary>
/// <param name="Epoch">Of the bound that it acts on. Another one needs a new runner.</param>
/// <param name="Config">What it moves. Another one needs a new runner, too.</param>
/// <param name="IsPaused">Whether it holds.</param>
/// <param name="Wanted">Grows when an operator repeats what is wanted: then it tries again what has failed.</param>
internal sealed record SubtaskOrder(long Epoch, SubtaskConfig Config, bool IsPaused, long Wanted = 0)
{
    /// <summary>Subtasks by source, then by task.</summary>
    public static IComparer<SubtaskId> ById { get; } = Comparer<SubtaskId>.Create((one, other) =>
        string.CompareOrdinal(one.Source, other.Source) is var order and not 0
            ? order
            : string.CompareOrdinal(one.Task, other.Task));

    /// <summary>Statements that an operator has replaced. Others need a new runner.</summary>
    public StatementRecord? Statements { get; init; }

    /// <summary>Schemas that an operator has set, until they are taken. Others need a new runner.</summary>
    public ImmutableArray<ForcedSchema> Forced { get => field.IsDefault ? [] : field; init; }

    /// <summary>Until it is taken. Another one needs a new runner.</summary>
    public CopyOrder? CopyOrder { get; init; }

    /// <summary>What was decided about its DDLs: to be carried out in this order, each again until its status shows it.
    /// </summary>
    public ImmutableArray<DdlAnswer> Answers { get; init; } = [];

    /// <summary>Of a merge between servers.</summary>
    public OtherSources Others { get; init; } = OtherSources.None;

    /// <summary>What it does with the copy of the source's log. Something else needs a new runner.</summary>
    public RelayUse Relay { get; init; }

    /// <summary>What may be deleted of the copy; null unless the runner makes one.</summary>
    public PurgeOrder? Purge { get; init; }

    /// <summary>Added to the epoch in the target, so that it still grows after a restore of etcd.</summary>
    public long EpochOffset { get; init; }

    /// <inheritdoc cref="ConnectorContext.StartRevision"/>
    public long StartRevision { get; init; }

    /// <summary>Null for a relay.</summary>
    public OrderRevisions? Revisions { get; init; }

    /// <summary>The stored failure, if any. A runner that starts with one makes no call until it is resumed.</summary>
    public ReportRecord? Failure { get; init; }

    /// <summary>Whether a runner that was made for one order can go on with another.</summary>
    public bool IsSameWork(SubtaskOrder other) => Epoch == other.Epoch && Relay == other.Relay
        && (EpochOffset, StartRevision) == (other.EpochOffset, other.StartRevision)
        && Config == other.Config && ReferenceEquals(Statements, other.Statements)
        && Forced.All(other.Forced.Contains)
        && (CopyOrder is null || CopyOrder.Revision == other.CopyOrder?.Revision);
}

/// <summary>Everything that the runners of a worker do.</summary>
/// <param name="Incarnation">Of the orders that they follow.</param>
internal sealed record CrewStatus(string Incarnation)
{
    // Before None, which is made of it.
    private static ImmutableSortedDictionary<SubtaskId, SubtaskStatus> NoStatus { get; } =
        ImmutableSortedDictionary.Create<SubtaskId, SubtaskStatus>(SubtaskOrder.ById);

    public static CrewStatus None { get; } = new("");

    public ImmutableSortedDictionary<SubtaskId, SubtaskStatus> Subtasks { get; init; } = NoStatus;
}

/// <summary>What one runner does.</summary>
/// <param name="Epoch">Of the bound that it acts on.</param>
/// <param name="Stage">Where it is.</param>
/// <param name="Runner">How far it is; its tables are complete when it has been opened.</param>
internal sealed record SubtaskStatus(long Epoch, Stage Stage, RunnerStatus Runner)
{
    /// <summary>Whether it has taken its downstream over, so that <see cref="Runner"/> says the truth.</summary>
    public bool IsOpen { get; init; }

    /// <summary>Of the newest order that it has heard: it tells a subtask from one of the same name before.</summary>
    public long Wanted { get; init; }

    /// <summary>Of the newest order that it has heard.</summary>
    public OrderRevisions? Revisions { get; init; }

    /// <summary>Whether it has failed, and no worker may try again by itself.</summary>
    public bool NeedsOperator { get; init; }

    /// <summary>The report of an earlier runner, while that runner's failure still stops the subtask.</summary>
    public ReportRecord? InheritedFailure { get; init; }

    /// <summary>What stopped it; empty if nothing did.</summary>
    public string Code { get; init; } = "";

    /// <summary>For people.</summary>
    public string Error { get; init; } = "";

    /// <summary>How many calls have failed since the last one that did not.</summary>
    public int Failures { get; init; }

    /// <summary>The pause between the last failure and the next try; null if there is no such try.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Where the statement is that stopped it; empty if none did.</summary>
    public string Statement { get; init; } = "";
}

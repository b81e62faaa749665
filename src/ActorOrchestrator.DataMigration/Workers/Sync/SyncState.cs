using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Merging;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>How far a subtask is: all that its checkpoint says. Immutable.</summary>
/// <param name="Unit">Its phase.</param>
/// <param name="Cursor">Up to where the log is read.</param>
internal sealed record SyncState(
    SyncUnit Unit, [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] LogPosition Cursor)
{
    private static readonly ImmutableSortedDictionary<TableName, SyncTable> NoTables =
        ImmutableSortedDictionary.Create<TableName, SyncTable>(null, ReferenceEqualityComparer.Instance);

    /// <summary>All upstream tables that are moved. They have notes of their own.</summary>
    [JsonIgnore]
    public ImmutableSortedDictionary<TableName, SyncTable> Tables
    {
        get;

        // A dictionary keeps its value in place of an equal one, and schemas are equal in any order of their columns.
        init => field = value?.WithComparers(value.KeyComparer, ReferenceEqualityComparer.Instance) ?? NoTables;
    } = NoTables;

    /// <summary>The DDL that holds everything; null for none. Only one that was carried out is part of a checkpoint:
    /// any other is found again.</summary>
    public DdlWait? Wait { get; init; }

    /// <summary>Optimistic: what the DDL of <see cref="Wait"/> was made of, until it is answered.</summary>
    [JsonIgnore]
    public DdlOrigin? Asked { get; init; }

    /// <summary>Databases and online schema changes. They have notes of their own.</summary>
    [JsonIgnore]
    public DdlMemory Memory { get => field ?? DdlMemory.Empty; init; }

    /// <summary>Forced schemas that it has taken, by their revisions.</summary>
    public ImmutableArray<long> Forced { get => field.IsDefault ? [] : field; init; }

    /// <summary>A digest of the rules that have chosen <see cref="Tables"/>; null in notes of earlier versions.
    /// </summary>
    public string? Selection { get; init; }

    /// <summary>Upstream tables that are moved without their earlier rows. They have a note of their own.</summary>
    [JsonIgnore]
    public ImmutableSortedSet<TableName> Uncopied { get => field ?? ImmutableSortedSet<TableName>.Empty; init; }

    /// <summary>Tables to be copied whose definition at the cursor nobody knows. Their events are passed over until the
    /// log has reached the present one. Not stored: each runner finds them again.</summary>
    [JsonIgnore]
    public ImmutableSortedSet<TableName> Awaited { get => field ?? ImmutableSortedSet<TableName>.Empty; init; }

    /// <summary>By merged table. They have notes of their own.</summary>
    [JsonIgnore]
    public ImmutableSortedDictionary<TableName, Remains> Remains
    {
        get => field ?? ImmutableSortedDictionary<TableName, Remains>.Empty;
        init;
    }

    /// <summary>Of shards that were dropped or renamed. The next table of such a name continues the trail, so it is not
    /// merged with the earlier tables of other shards. They have notes of their own.</summary>
    [JsonIgnore]
    public ImmutableSortedDictionary<TableName, string> FormerTrails
    {
        get => field ?? ImmutableSortedDictionary<TableName, string>.Empty;
        init;
    }

    /// <summary>Shards whose rows have to leave the target before this state may be stored.</summary>
    [JsonIgnore]
    public ImmutableArray<Departure> Departures { get => field.IsDefault ? [] : field; init; }

    /// <summary>The only target whose lock it may enter now; see <see cref="DdlAnswer.Yield"/>.</summary>
    [JsonIgnore]
    public TableName? Preferred { get; init; }

    /// <inheritdoc cref="RunnerStatus.YieldedAt"/>
    [JsonIgnore]
    public long YieldedAt { get; init; }

    /// <summary>Grows with each change that would outdate an order of the leader about merged tables.</summary>
    public long Ticket { get; init; }

    /// <summary>Whether it takes no events until the leader has answered its ticket.</summary>
    public bool IsAsking { get; init; }

    /// <summary>Which life of the task this is.</summary>
    public long Life { get; init; }

    /// <summary>The epoch under which the copy that is being made began; 0 for none.</summary>
    public long CopyEpoch { get; init; }

    /// <summary>The only copy that the load can continue with; null for any.</summary>
    public string? CopyId { get; init; }

    /// <summary>See <see cref="FullCopy.Note"/>; null for none.</summary>
    public string? CopyNote { get; init; }

    /// <summary>Where the log stands while the cursor is in a round of a copy; null at all other times.</summary>
    public LogPosition? LogAt { get; init; }

    /// <summary>Rows of the earlier rounds of the present copy.</summary>
    public long CopiedRows { get; init; }

    /// <summary>An estimate for all its rounds.</summary>
    public long CopyTotal { get; init; }

    /// <summary>The revision of the last <see cref="Workers.CopyOrder"/> that it has taken.</summary>
    public long CopyOrder { get; init; }

    /// <summary>The statements that add indexes after the copy, by table of the target. They have notes of their own.
    /// </summary>
    [JsonIgnore]
    public ImmutableSortedDictionary<TableName, string> Indexes
    {
        get => field ?? ImmutableSortedDictionary<TableName, string>.Empty;
        init;
    }

    /// <summary>Whether it is of <c>task-mode: dump</c>: its tables were not created downstream.</summary>
    public bool IsDumpOnly { get; init; }

    /// <summary>Rows of this phase up to here may be downstream already.</summary>
    public LogPosition SafeUntil { get; init; }

    /// <summary>Events read.</summary>
    public long Events { get; init; }

    /// <summary>Rows written.</summary>
    public long Rows { get; init; }

    /// <summary>Time of the last event, Unix milliseconds.</summary>
    public long LastEventAt { get; init; }

    /// <summary>The first file of the log that a runner can need which continues from here (W8).</summary>
    /// <returns>Empty before the log is read at all; null if it is not read any more.</returns>
    public string? NeededFrom() => Unit switch
    {
        SyncUnit.Sync => Tables.Values.Where(table => table.Park is not null).Select(table => table.Applied)
            .Append(Cursor).Min().File,
        SyncUnit.Finished => null,
        _ => "",
    };
}

/// <summary>An upstream table.</summary>
/// <param name="Target">Where its rows go.</param>
/// <param name="Schema">At the position up to which it is applied.</param>
internal sealed record SyncTable(TableName Target, TableSchema Schema)
{
    /// <summary>Up to where its events are downstream, if that is further than the cursor, or if it is parked.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public LogPosition Applied { get; init; } = LogPosition.Start;

    /// <summary>Why it is left behind; null if it is not.</summary>
    public SyncPark? Park { get; init; }

    /// <summary>Whether all its rows are downstream: then a change has to find its row. Not if some were left out, and
    /// not in notes of earlier versions, which did not look.</summary>
    public bool IsComplete { get; init; }

    /// <summary>Whether it was deleted. It is remembered, since the log may be read again from before.</summary>
    public bool IsDropped { get; init; }

    /// <summary>Null unless a copy in rounds still owes rows of it.</summary>
    public PendingCopy? Pending { get; init; }

    /// <summary>Whether it is a shard that does not write to its target; see <see cref="Merging.MergeRules"/>.
    /// </summary>
    public bool IsOutside { get; init; }

    /// <summary>Whether it is a shard that the log has created, and that has never had a row.</summary>
    public bool IsBlank { get; init; }

    /// <inheritdoc cref="ShardTableRecord.IsNew"/>
    public bool IsNew { get; init; }

    /// <summary>Of a shard; see <see cref="ShardDdl.DdlTrail"/>.</summary>
    public string? Trail { get; init; }

    /// <summary>Of a shard in optimistic mode: those that its target has not followed; null for none.</summary>
    public ImmutableArray<Narrowing>? Narrowings { get; init; }

    /// <inheritdoc cref="ShardTableRecord.Conversions"/>
    public ImmutableArray<ColumnConversion>? Conversions { get; init; }

    /// <summary>Whether its target did not exist before the task copied it.</summary>
    public bool IsOwn { get; init; }

    /// <summary>Whether a statement has changed it since it was last compared with the source's server.</summary>
    public bool NeedsComparison { get; init; }

    /// <summary>Whether a statement was replaced, skipped or filtered, so that a difference may be intended.</summary>
    public bool IsCustomized { get; init; }

    /// <summary>For its note, because the text of <see cref="Schema"/> always names InnoDB.</summary>
    public bool IgnoresForeignKeys
    {
        get => Schema.Details.IgnoresForeignKeys;
        init => Schema = Schema.IgnoringForeignKeys(value);
    }

    /// <summary>For its note, because the text of <see cref="Schema"/> lacks them; null if none is known.</summary>
    public IReadOnlyDictionary<string, IndexOrigin>? IndexOrigins
    {
        get => Schema.Indexes.Any(index => index.Origin is not IndexOrigin.Unknown)
            ? Schema.Indexes.ToDictionary(index => index.Name, index => index.Origin, StringComparer.Ordinal)
            : null;
        init => Schema = value is null
            ? Schema
            : Schema.With([.. Schema.Indexes.Select(one => one with { Origin = value.GetValueOrDefault(one.Name) })]);
    }

    /// <summary>When <c>auto-recopy</c> last began to copy it, in Unix milliseconds; null if it never has.</summary>
    public ImmutableArray<long>? RecopiedAt { get; init; }

    public SyncTable With(ImmutableArray<Narrowing> narrowings) =>
        this with { Narrowings = narrowings.IsEmpty ? null : narrowings };
}

/// <summary>Why a table is left behind: its events are ignored, and will be read again.</summary>
/// <param name="Reason">For people.</param>
internal sealed record SyncPark(string Reason)
{
    /// <summary>Whether it waits for another table of its source, and not for a lock.</summary>
    public bool IsHeld { get; init; }

    /// <summary>Pessimistic: behind the DDL that it has reached.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public LogPosition Reached { get; init; } = LogPosition.Start;

    /// <summary>Pessimistic: that DDL, for the downstream table.</summary>
    public ImmutableArray<string> Ddls { get => field.IsDefault ? [] : field; init; }

    /// <summary>Pessimistic: what it was made of; null in notes of earlier versions.</summary>
    public DdlOrigin? Origin { get; init; }
}

/// <summary>The phases of a subtask.</summary>
internal enum SyncUnit
{
    /// <summary>Copies what the source has dumped.</summary>
    Dump,

    /// <summary>Writes the dump.</summary>
    Load,

    /// <summary>Follows the log.</summary>
    Sync,

    /// <summary>Has nothing left to do.</summary>
    Finished,

    /// <summary>Follows the log between the rounds of a copy. Version 0.2.0, which would take the tables for complete,
    /// cannot read this name.</summary>
    CatchUp,
}

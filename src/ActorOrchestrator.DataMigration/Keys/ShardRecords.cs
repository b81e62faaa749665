using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>Says that a subtask has registered all its tables.</summary>
/// <param name="Tables">How many.</param>
internal sealed record ShardSourceRecord(int Tables) : Stored
{
    /// <summary>The downstream tables that they write to, such as <c>`db`.`t`</c>.</summary>
    public ImmutableArray<TableName> Targets { get => field.IsDefault ? [] : field; init; }

    /// <summary>See <see cref="MembershipRecord.Ticket"/>; 0 if it takes no such orders.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Ticket { get; init; }

    /// <summary>Whether it stands still until its ticket is answered, even if by no order.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAsking { get; init; }

    /// <summary>How many of its tables are outside their merged tables.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Outsiders { get; init; }

    public ImmutableArray<Remains> Remains { get => field.IsDefault ? [] : field; init; }

    /// <summary>Identifies the duplicate key that it cannot get past; null for none.</summary>
    public string? Collision { get; init; }

    /// <summary>The collisions of other sources for which it has applied all that it can; null for none.</summary>
    public ImmutableArray<string>? Answered { get; init; }
}

/// <summary>One upstream table of a subtask.</summary>
/// <param name="Target">Where its rows go.</param>
/// <param name="Schema">Its tracked schema as CREATE TABLE.</param>
internal sealed record ShardTableRecord(TableName Target, string Schema) : Stored
{
    /// <summary>Its schema with its cascades, as locks compare it; null if it has none.</summary>
    public string? LockSchema { get; init; }

    /// <summary>See <see cref="ShardDdl.DdlTrail"/>.</summary>
    public string? Trail { get; init; }

    /// <summary>See <see cref="Workers.Merging.ShardConversions"/>; null for none.</summary>
    public ImmutableArray<ColumnConversion>? Conversions { get; init; }

    /// <summary>Whether it neither writes to the target nor takes part in its locks.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOutside { get; init; }

    /// <summary>Whether the log has created it, and it has never had a row.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsBlank { get; init; }

    /// <summary>Whether the log has created or named it, and it has never been a member.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNew { get; init; }
}

/// <summary>A change of a shard's column whose result depends on the session.</summary>
/// <param name="Column">Its present name.</param>
/// <param name="Type">The type that it has led to.</param>
/// <param name="Rules">The settings that mattered, such as <c>time zone +02:00</c>.</param>
/// <param name="IsExecuted">Whether the target has executed the statement of this shard.</param>
internal sealed record ColumnConversion(string Column, string Type, string Rules, bool IsExecuted);

/// <summary>All tables of a source that go to one target have reached these DDLs; the source waits.</summary>
/// <param name="Target">The downstream table.</param>
/// <param name="Position">Where in the source's log.</param>
internal sealed record PessimistInfo(TableName Target, string Position) : Stored
{
    /// <summary>For the downstream table, one specification each.</summary>
    public ImmutableArray<string> Ddls { get => field.IsDefault ? [] : field; init; }
}

/// <summary>What a source that waits is to do.</summary>
/// <param name="Target">The downstream table.</param>
/// <param name="Exec">Whether it executes the DDLs; others skip them.</param>
/// <param name="Done">Set by the worker.</param>
internal sealed record PessimistOperation(TableName Target, bool Exec, bool Done = false) : Stored
{
    public ImmutableArray<string> Ddls { get => field.IsDefault ? [] : field; init; }

    /// <summary>Who takes part in the round; in the operation that executes alone (P6).</summary>
    public ImmutableArray<string> Members { get => field.IsDefault ? [] : field; init; }
}

/// <summary>A table of a shard has reached DDLs, and wants to know what to do.</summary>
/// <param name="Target">The downstream table.</param>
/// <param name="Position">Where in the source's log.</param>
/// <param name="Before">Its schema before them, as CREATE TABLE.</param>
/// <param name="IgnoreConflict">Whether the schema is to be taken as it is, by order of an operator.</param>
internal sealed record OptimistInfo(TableName Target, string Position, string Before, bool IgnoreConflict = false)
    : Stored
{
    /// <summary>For the downstream table, one specification each.</summary>
    public ImmutableArray<string> Ddls { get => field.IsDefault ? [] : field; init; }

    /// <summary>Its schema after each of them.</summary>
    public ImmutableArray<string> After { get => field.IsDefault ? [] : field; init; }

    /// <summary>Whether the target has no row of the table, so that no value of it can be lost.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsEmpty { get; init; }
}

/// <summary>What a table that has sent an info is to do.</summary>
/// <remarks>
/// <para><b>The worker's part.</b> It registers a table (<see cref="ShardTableRecord"/>) before or together with its
/// first info. It puts the info when a table reaches DDLs, unless the same one stands there with an operation that is
/// not done. Then it acts on an operation whose ModRevision is above the info's and which is not done:</para>
/// <list type="bullet">
/// <item><c>none</c>, <c>unlocked</c>: execute <see cref="Ddls"/>, which can be none, and go on behind the DDLs.</item>
/// <item><c>skip-and-wait-for-redirect</c>: execute nothing, and park the table before the DDLs.</item>
/// <item><c>resolved</c>: a parked table is read again from there and puts its info again: the same content, with a
/// newer ModRevision. So does a table that still waits, since it may never have seen that it was to be parked.</item>
/// <item><c>detected</c>, <c>error</c>: wait, or pause. The master judges both again whenever something has changed,
/// and puts another operation once there is another answer.</item>
/// </list>
/// <para>To acknowledge is one transaction: the operation as it was seen, now with <see cref="Done"/>, and the table's
/// schema as it is now in its <see cref="ShardTableRecord"/>. The info stays; the master deletes both. A worker that
/// passes DDLs without an answer, since an operator has replaced them, deletes its info.</para>
/// <para>An info that ignores conflicts has an operation that is done from the beginning: it is the lock's memory, and
/// asks nothing of the worker. Until it is there, the table says nothing else.</para>
/// </remarks>
/// <param name="Target">The downstream table.</param>
/// <param name="Stage">Which case it is.</param>
/// <param name="Message">Why, for people.</param>
/// <param name="Done">Set by the worker.</param>
internal sealed record OptimistOperation(
    TableName Target, ConflictStage Stage, string Message = "", bool Done = false) : Stored
{
    /// <summary>To be executed downstream.</summary>
    public ImmutableArray<string> Ddls { get => field.IsDefault ? [] : field; init; }

    /// <summary>Columns that the DDLs of the info drop.</summary>
    public ImmutableArray<string> Columns { get => field.IsDefault ? [] : field; init; }

    /// <summary>Those of <see cref="Columns"/> that <see cref="Ddls"/> drop downstream, too.</summary>
    public ImmutableArray<string> ColumnsGone { get => field.IsDefault ? [] : field; init; }

    /// <summary>The schema of the table as far as its lock has accepted it, for the master.</summary>
    public string Schema { get => field ?? ""; init; }

    /// <summary>The schema that the table wants and cannot have yet, for the master; empty for none.</summary>
    public string Conflict { get => field ?? ""; init; }

    /// <summary>Of a redirect: who executes the DDL that all have reached, for the master; empty for the table itself.
    /// </summary>
    public string Executor { get => field ?? ""; init; }

    /// <summary>Of an error: whether no DDL of another table can cure it, but only a new copy.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NeedsCopy { get; init; }

    /// <summary>Whether the table is behind its DDLs.</summary>
    [JsonIgnore]
    public bool IsCarriedOut => Done && Stage is ConflictStage.None or ConflictStage.Unlocked;

    /// <summary>Whether its table is about to pass its DDLs.</summary>
    [JsonIgnore]
    public bool IsUnderWay =>
        Stage is ConflictStage.Resolved || (!Done && Stage is ConflictStage.None or ConflictStage.Unlocked);

    /// <summary>Whether its table has statements to execute in the target, and has not acknowledged them.</summary>
    [JsonIgnore]
    public bool IsOpenOrder =>
        this is { Done: false, Stage: ConflictStage.None or ConflictStage.Unlocked, Ddls.IsEmpty: false };
}

/// <summary>How far a dropped column is dropped.</summary>
internal sealed record DroppedColumnRecord(DropState State) : Stored;

/// <summary>What a worker is told about a DDL in optimistic mode.</summary>
[JsonConverter(typeof(KebabEnum<ConflictStage>))]
internal enum ConflictStage
{
    /// <summary>Execute the DDLs of the operation, which can be none.</summary>
    None,

    /// <summary>Keep waiting: it contradicts what another shard wants.</summary>
    Detected,

    /// <summary>Leave the table before the statement; others go on.</summary>
    SkipAndWaitForRedirect,

    /// <summary>Go back to the statement, and ask again.</summary>
    Resolved,

    /// <summary>Execute the DDLs of the operation by order of an operator.</summary>
    Unlocked,

    /// <summary>Pause: a person has to decide.</summary>
    Error,
}

/// <summary>How far a dropped column is dropped downstream.</summary>
[JsonConverter(typeof(KebabEnum<DropState>))]
internal enum DropState
{
    /// <summary>Not yet.</summary>
    NotDone,

    /// <summary>The shard has done its part, but others still have the column.</summary>
    PartiallyDone,

    /// <summary>It is gone.</summary>
    Done,
}

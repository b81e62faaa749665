using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Where a runner is.</summary>
internal sealed record RunnerStatus
{
    /// <summary>Its phase: dump, load or sync.</summary>
    public string Unit { get; init; } = "";

    /// <summary>Where in the source's log.</summary>
    public string Position { get; init; } = "";

    /// <summary>The file of the source's log that a new runner would go on in. Empty if that is not known; null if it
    /// would need none.</summary>
    public string? NeededFrom { get; init; } = "";

    /// <summary>Events read in its whole life, restarts included.</summary>
    public long Events { get; init; }

    /// <summary>Rows written in its whole life.</summary>
    public long Rows { get; init; }

    /// <summary>Bytes that are done, of <see cref="BytesKnown"/>.</summary>
    public long BytesDone { get; init; }

    /// <summary>Bytes that there are.</summary>
    public long BytesKnown { get; init; }

    /// <summary>Time of the last event that was applied, Unix milliseconds; 0 for none.</summary>
    public long LastEventAt { get; init; }

    /// <summary>Why it does not read what is there, for people; empty if it does.</summary>
    public string Hindrance { get; init; } = "";

    /// <summary>Whether dump files lie in its folder that are not loaded yet: they tie the source to this worker.
    /// </summary>
    public bool HasDump { get; init; }

    /// <summary>All upstream tables that it moves.</summary>
    public ImmutableSortedDictionary<TableName, TrackedTable> Tables { get; init; } =
        ImmutableSortedDictionary<TableName, TrackedTable>.Empty;

    /// <summary>Its rate, and the progress of its copy.</summary>
    public Throughput Figures { get => field ?? Throughput.None; init; }

    /// <summary>What an operator should know, although it runs.</summary>
    public ImmutableArray<string> Warnings { get => field.IsDefault ? [] : field; init; }

    /// <summary>Upstream tables that are left behind until a lock resolves, with the reason.</summary>
    public ImmutableSortedDictionary<TableName, string> Parked { get; init; } =
        ImmutableSortedDictionary<TableName, string>.Empty;

    /// <inheritdoc cref="ShardSourceRecord.Collision"/>
    public string? Collision { get; init; }

    /// <inheritdoc cref="ShardSourceRecord.Answered"/>
    public ImmutableArray<string>? Answered { get; init; }

    /// <summary>Forced schemas that it has taken, by their revisions.</summary>
    public ImmutableArray<long> Forced { get => field.IsDefault ? [] : field; init; }

    /// <summary>The revision of the last <see cref="Workers.CopyOrder"/> that its checkpoint has.</summary>
    public long CopyOrder { get; init; }

    /// <summary>The DDL that it waits for; null for none.</summary>
    public DdlWait? Ddl { get; init; }

    /// <summary>The revision of the last <see cref="DdlAnswer.Yield"/>.</summary>
    public long YieldedAt { get; init; }

    /// <summary>See <see cref="MembershipRecord.Ticket"/>; 0 if it never takes such orders.</summary>
    public long Ticket { get; init; }

    /// <summary>False while it loads a round of a copy, or has to acknowledge a DDL.</summary>
    public bool TakesOrders { get; init; }

    /// <inheritdoc cref="ShardSourceRecord.IsAsking"/>
    public bool IsAsking { get; init; }

    public ImmutableArray<Remains> Remains { get => field.IsDefault ? [] : field; init; }
}

/// <summary>An upstream table.</summary>
/// <param name="Target">Where its rows go.</param>
/// <param name="Schema">As CREATE TABLE, at the position up to which it is applied.</param>
internal sealed record TrackedTable(TableName Target, string Schema)
{
    /// <inheritdoc cref="ShardTableRecord.LockSchema"/>
    public string? LockSchema { get; init; }

    /// <inheritdoc cref="ShardTableRecord.Trail"/>
    public string? Trail { get; init; }

    /// <inheritdoc cref="ShardTableRecord.Conversions"/>
    public ImmutableArray<ColumnConversion>? Conversions { get; init; }

    /// <inheritdoc cref="ShardTableRecord.IsOutside"/>
    public bool IsOutside { get; init; }

    /// <inheritdoc cref="ShardTableRecord.IsBlank"/>
    public bool IsBlank { get; init; }

    /// <inheritdoc cref="ShardTableRecord.IsNew"/>
    public bool IsNew { get; init; }

    public ShardTableRecord ToRecord() => new(Target, Schema)
    {
        LockSchema = LockSchema,
        Trail = Trail,
        Conversions = Conversions,
        IsOutside = IsOutside,
        IsBlank = IsBlank,
        IsNew = IsNew,
    };
}

/// <summary>DDLs that others have a say in. The runner holds until it is answered.</summary>
/// <param name="Position">Where they are in the log: the same after each restart.</param>
/// <param name="Target">The downstream table.</param>
/// <param name="Table">Optimistic: the upstream table. Pessimistic: the last one of the source that reached
/// them.</param>
internal sealed record DdlWait(string Position, TableName Target, TableName Table)
{
    /// <summary>For the downstream table, in normal form, one specification each.</summary>
    public ImmutableArray<string> Ddls { get; init; } = [];

    /// <summary>The schema of the upstream table before them, as CREATE TABLE.</summary>
    public string Before { get; init; } = "";

    /// <summary>The schema after each of them.</summary>
    public ImmutableArray<string> After { get; init; } = [];

    /// <inheritdoc cref="OptimistInfo.IsEmpty"/>
    public bool IsEmpty { get; init; }

    /// <summary>How long its texts are together: others have to read them.</summary>
    public int Length => Before.Length + Ddls.Sum(ddl => ddl.Length) + After.Sum(schema => schema.Length);

    /// <summary>The revision of the operation that was carried out; 0 while there is none. The runner goes on when it
    /// gets <see cref="DdlAnswer.Proceed"/>.</summary>
    public long Operation { get; init; }
}

/// <summary>What was decided about a DDL.</summary>
/// <param name="Position">Of the DDL: an answer to another one is ignored.</param>
internal abstract record DdlAnswer(string Position)
{
    /// <summary>Execute these statements downstream, which can be fewer than asked for, and note the operation: both in
    /// one step (W9).</summary>
    public sealed record Execute(string Position, ImmutableArray<string> Ddls, long Operation) : DdlAnswer(Position)
    {
        /// <summary>Whether former shards have left something in the target.</summary>
        public bool HasRemains { get; init; }
    }

    /// <summary>Others have executed them, or will: only the tracked schemas change.</summary>
    public sealed record Skip(string Position, long Operation) : DdlAnswer(Position);

    /// <summary>Leave the table before the statement; the other tables go on (optimistic).</summary>
    public sealed record Park(string Position, long Operation) : DdlAnswer(Position);

    /// <summary>Another shard has passed them already, so no lock will resolve.</summary>
    public sealed record Behind(string Position) : DdlAnswer(Position);

    /// <summary>Its tables are blank, and need not wait. A new shard may repeat DDLs from before the task.</summary>
    public sealed record StepOut(string Position) : DdlAnswer(Position);

    /// <summary>Two sources wait for each other at different tables. This one reads on for a while, to reach the DDL of
    /// the other (pessimistic).</summary>
    /// <param name="Revision">Of the other's info, or of its order to execute the DDL.</param>
    public sealed record Yield(string Position, TableName Target, long Revision) : DdlAnswer(Position);

    /// <summary>Tables join or leave their merged tables. It is an answer to no DDL.</summary>
    public sealed record Membership(MembershipRecord Orders) : DdlAnswer("");

    /// <summary>The operation is acknowledged: forget it and go on.</summary>
    public sealed record Proceed(string Position) : DdlAnswer(Position);

    /// <summary>A parked table goes on from where it was left. It is an answer to no DDL.</summary>
    public sealed record Unpark(TableName Table) : DdlAnswer("");
}

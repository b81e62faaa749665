using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>All keys of one migration cluster. Nobody else builds or reads a key.</summary>
/// <remarks>
/// <para>
/// What leaders and workers agree on stands below <c>work/</c>, and each worker watches all of that. Reports are
/// written every second: each worker has a prefix of its own for them, which only it and the leader watch.
/// </para>
/// <para>
/// Schedules are found by source, since a worker reads what is its source's; what shards say is found by task, since
/// the master cleans up by task (K3). Keys that end with a session are Shared, too: who finds such a key absent does
/// not care whether it was there and has gone meanwhile, so its absence needs no costly proof.
/// </para>
/// </remarks>
internal sealed class DmKeys
{
    private readonly KeySchema _schema;

    /// <param name="root">Such as <c>/dm/default/</c>.</param>
    public DmKeys(KeyPrefix root)
    {
        Root = root;
        Work = root.Below("work");
        Restore = new RestoreGuard(Work.Key("restore"), Work.Below("subtask/stage"));
        _schema = KeySchema.Under(root);
        Workers = Family("work/worker/register/{worker}", DmJson.Default.WorkerRecord);
        Alive = Family("work/worker/alive/{worker}", DmJson.Default.AliveRecord, KeyScope.Shared);
        Plans = Family("worker/plan/{worker}", DmJson.Default.PlanRecord);
        Health = Family("worker/health/{worker}", DmJson.Default.HealthRecord);
        Sources = Family("work/source/config/{source}", DmJson.Default.SourceConfig);
        Places = Family("source/place/{source}", DmJson.Default.PlaceRecord);
        Bounds = Paths<BoundId, BoundRecord>("work/bound/{path*}", DmJson.Default.BoundRecord);
        LastBounds = Family("last-bound/{worker}", DmJson.Default.LastBoundRecord);
        Serving = Family("work/serving/{source}", DmJson.Default.ServingRecord, KeyScope.Shared);
        RelayWorkers = Family("work/relay/worker/{worker}", DmJson.Default.RelayRecord);
        RelayStages = Family("work/relay/stage/{source}", DmJson.Default.StageRecord);
        RelayCopies = Paths<BoundId, CopyRecord>(
            "work/relay/copy/{path*}", DmJson.Default.CopyRecord, KeyScope.Shared);
        Tasks = Family("task/{task}", DmJson.Default.TaskRecord);
        Subtasks = Paths<SubtaskId, Configuration.SubtaskConfig>(
            "work/subtask/config/{path*}", DmJson.Default.SubtaskConfig);
        SubtaskStages = Paths<SubtaskId, StageRecord>("work/subtask/stage/{path*}", DmJson.Default.StageRecord);
        Statements = Paths<SubtaskId, StatementRecord>(
            "work/subtask/statement/{path*}", DmJson.Default.StatementRecord);
        CopyOrders = Paths<SubtaskId, CopyOrderRecord>(
            "work/subtask/copy/{path*}", DmJson.Default.CopyOrderRecord, KeyScope.Shared);
        Failures = Paths<SubtaskId, FailureRecord>(
            "work/subtask/failure/{path*}", DmJson.Default.FailureRecord, KeyScope.Shared);
        Reports = Paths<ReportId, ReportRecord>(
            "report/{path*}", DmJson.Default.ReportRecord, KeyScope.Shared);
        Progress = Paths<SubtaskId, ProgressRecord>("progress/{path*}", DmJson.Default.ProgressRecord);
        Verifications = Family("verify/{task}", DmJson.Default.VerifyRecord, KeyScope.Shared);
        LoadTasks = Paths<ShardId, LoadRecord>("work/load-task/{path*}", DmJson.Default.LoadRecord, KeyScope.Shared);
        ShardSources = Paths<ShardId, ShardSourceRecord>(
            "work/shard/source/{path*}", DmJson.Default.ShardSourceRecord, KeyScope.Shared);
        ShardTables = Paths<ShardTableId, ShardTableRecord>(
            "work/shard/table/{path*}", DmJson.Default.ShardTableRecord, KeyScope.Shared);
        ForcedSchemas = Paths<ShardTableId, ForcedSchemaRecord>(
            "work/shard/schema/{path*}", DmJson.Default.ForcedSchemaRecord, KeyScope.Shared);
        Memberships = Paths<ShardId, MembershipRecord>(
            "work/shard/membership/{path*}", DmJson.Default.MembershipRecord, KeyScope.Shared);
        PessimistInfos = Paths<ShardId, PessimistInfo>(
            "work/pessimist/info/{path*}", DmJson.Default.PessimistInfo, KeyScope.Shared);
        PessimistOperations = Paths<ShardId, PessimistOperation>(
            "work/pessimist/operation/{path*}", DmJson.Default.PessimistOperation, KeyScope.Shared);
        OptimistInfos = Paths<ShardTableId, OptimistInfo>(
            "work/optimist/info/{path*}", DmJson.Default.OptimistInfo, KeyScope.Shared);
        OptimistOperations = Paths<ShardTableId, OptimistOperation>(
            "work/optimist/operation/{path*}", DmJson.Default.OptimistOperation, KeyScope.Shared);
        DroppedColumns = Paths<DroppedColumnId, DroppedColumnRecord>(
            "optimist/dropped/{path*}", DmJson.Default.DroppedColumnRecord);
        Operations = Family("operation/{id}", DmJson.Default.OperationRecord);
        Journal = Family("journal/{id}", DmJson.Default.JournalRecord);
        Commands = Family("work/command/{id}", DmJson.Default.CommandRecord, KeyScope.Shared);
    }

    /// <summary>What all of them begin with.</summary>
    public KeyPrefix Root { get; }

    /// <summary>What workers watch: all that they read, and nothing that only says how far others are.</summary>
    public KeyPrefix Work { get; }

    public RestoreGuard Restore { get; }

    /// <summary>Their forms, for an orchestrator.</summary>
    public KeySchema Schema => _schema;

    public KeyFamily<string, WorkerRecord> Workers { get; }

    public KeyFamily<string, AliveRecord> Alive { get; }

    public KeyFamily<string, PlanRecord> Plans { get; }

    public KeyFamily<string, HealthRecord> Health { get; }

    public KeyFamily<string, SourceConfig> Sources { get; }

    public KeyFamily<string, PlaceRecord> Places { get; }

    public KeyFamily<BoundId, BoundRecord> Bounds { get; }

    public KeyFamily<string, LastBoundRecord> LastBounds { get; }

    public KeyFamily<string, ServingRecord> Serving { get; }

    public KeyFamily<string, RelayRecord> RelayWorkers { get; }

    public KeyFamily<string, StageRecord> RelayStages { get; }

    /// <summary>Workers that have a copy of a source's log. They outlive sessions, as files do.</summary>
    public KeyFamily<BoundId, CopyRecord> RelayCopies { get; }

    public KeyFamily<string, TaskRecord> Tasks { get; }

    public KeyFamily<SubtaskId, Configuration.SubtaskConfig> Subtasks { get; }

    public KeyFamily<SubtaskId, StageRecord> SubtaskStages { get; }

    public KeyFamily<SubtaskId, StatementRecord> Statements { get; }

    /// <summary>Tables to copy again. The worker deletes what it has taken.</summary>
    public KeyFamily<SubtaskId, CopyOrderRecord> CopyOrders { get; }

    /// <summary>Some are outdated; <see cref="FailureOf"/> tells.</summary>
    public KeyFamily<SubtaskId, FailureRecord> Failures { get; }

    public KeyFamily<ReportId, ReportRecord> Reports { get; }

    public KeyFamily<SubtaskId, ProgressRecord> Progress { get; }

    public KeyFamily<string, VerifyRecord> Verifications { get; }

    public KeyFamily<ShardId, LoadRecord> LoadTasks { get; }

    public KeyFamily<ShardId, ShardSourceRecord> ShardSources { get; }

    public KeyFamily<ShardTableId, ShardTableRecord> ShardTables { get; }

    /// <summary>Schemas that an operator has set. The worker deletes what it has taken.</summary>
    public KeyFamily<ShardTableId, ForcedSchemaRecord> ForcedSchemas { get; }

    public KeyFamily<ShardId, MembershipRecord> Memberships { get; }

    public KeyFamily<ShardId, PessimistInfo> PessimistInfos { get; }

    public KeyFamily<ShardId, PessimistOperation> PessimistOperations { get; }

    public KeyFamily<ShardTableId, OptimistInfo> OptimistInfos { get; }

    public KeyFamily<ShardTableId, OptimistOperation> OptimistOperations { get; }

    public KeyFamily<DroppedColumnId, DroppedColumnRecord> DroppedColumns { get; }

    public KeyFamily<string, OperationRecord> Operations { get; }

    public KeyFamily<string, JournalRecord> Journal { get; }

    public KeyFamily<string, CommandRecord> Commands { get; }

    /// <summary>What the keys of <see cref="Commands"/> begin with.</summary>
    public string CommandFolder => Commands.At("0").Key.ToString()[..^1];

    /// <summary>The keys of a cluster.</summary>
    /// <param name="cluster">1 to 32 of <c>a-z</c>, <c>0-9</c> and <c>-</c>.</param>
    public static DmKeys Of(string cluster) => new(KeyPrefix.Of($"/dm/{cluster}/"));

    /// <summary>Key prefix of a worker's reports.</summary>
    public KeyPrefix ReportsOf(string worker) => Root.Below($"report/{KeyPath.Join(worker)}");

    /// <summary>What a worker says of a subtask.</summary>
    /// <returns>Null if it has said nothing, or only of an earlier one of this name: the leader removes subtasks, and
    /// their worker learns of it a moment later.</returns>
    public ReportRecord? ReportOf(Snapshot snapshot, string worker, SubtaskId subtask) =>
        snapshot.ValueOf(Reports, new ReportId(worker, subtask)) is { } report
        && (report.Made == 0 || report.Made == MadeAt(snapshot, subtask))
            ? report
            : null;

    /// <summary>What the leader has kept of a subtask's reports.</summary>
    /// <returns>Null for nothing, or only of an earlier subtask of this name.</returns>
    public ProgressRecord? ProgressOf(Snapshot snapshot, SubtaskId subtask) =>
        snapshot.ValueOf(Progress, subtask) is { } kept && kept.Made == MadeAt(snapshot, subtask) ? kept : null;

    /// <summary>The report of the failure that keeps a subtask stopped on any worker.</summary>
    /// <returns>Null if there is none, or an operator has given the subtask a command since.</returns>
    public ReportRecord? FailureOf(Snapshot snapshot, SubtaskId subtask) =>
        snapshot.ValueOf(Failures, subtask) is { Revisions: { } revisions } failure
        && revisions.IsUnchangedIn(RevisionsOf(snapshot, subtask))
            ? failure.Report
            : null;

    public OrderRevisions RevisionsOf(Snapshot snapshot, SubtaskId subtask)
    {
        return new OrderRevisions(Of(SubtaskStages), Of(Subtasks), Of(Statements), Of(CopyOrders));

        long Of<T>(KeyFamily<SubtaskId, T> family) =>
            snapshot.Get(family, subtask) is Lookup<T>.Found found ? found.State.ModRevision : 0;
    }

    /// <summary>The revision at which the leader has made a subtask; 0 if there is none of this name.</summary>
    public long MadeAt(Snapshot snapshot, SubtaskId subtask) =>
        snapshot.Get(SubtaskStages, subtask) is Lookup<StageRecord>.Found stage ? stage.State.CreateRevision : 0;

    private KeyFamily<string, T> Family<T>(
        string template, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> contract,
        KeyScope scope = KeyScope.Owned)
        where T : Stored => _schema.Table<string, T>(template, new StoredCodec<T>(contract), scope);

    private KeyFamily<TId, T> Paths<TId, T>(
        string template, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> contract,
        KeyScope scope = KeyScope.Owned)
        where TId : struct, IKeyPath<TId>
        where T : Stored => _schema.Table<TId, T>(template, new StoredCodec<T>(contract), scope);
}

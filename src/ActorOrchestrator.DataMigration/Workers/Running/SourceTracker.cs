using System.Runtime.CompilerServices;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Holds the state of a subtask behind the last event, and answers its source from it.</summary>
internal sealed class SourceTracker(RunnerSetting setting) : ISourceTracker, ICopyTracker
{
    private readonly ConditionalWeakTable<TableSchema, TableDefinition> _definitions = [];
    private volatile OtherSources _others = OtherSources.None;

    /// <summary>The newest that the worker has told. It is set from any thread.</summary>
    public OtherSources Others { get => _others; set => _others = value; }

    public SyncCore Core { get; } = new(setting.Config, setting.Replaced, setting.Forced);

    public SyncState State { get; set; } = new(SyncUnit.Dump, LogPosition.Start);

    public string CopyNote => State.CopyNote ?? "";

    public IEnumerable<LogPosition> Marks => State.Tables.Values
        .SelectMany(table => new[] { table.Applied, table.Park?.Reached ?? LogPosition.Start })
        .Where(position => position > LogPosition.Start)
        .Distinct();

    public bool TakesRounds { get; set; }

    public bool IsCopying => State.Unit is not (SyncUnit.Sync or SyncUnit.Finished);

    public PendingCopy? PendingOf(TableName table) =>
        State.Unit is SyncUnit.CatchUp && Core.TryFind(State, table, out SyncTable? found) ? found.Pending : null;

    public bool IsReplaced(LogPosition position) => setting.Replaced.At(position) is not null;

    public bool IsMoved(TableName table) => Core.Moves(table);

    public TableDefinition? Find(TableName table, LogPosition position) =>
        Core.SchemaOfRow(State, table, position) is { } schema
            ? _definitions.GetValue(schema, static known => new TableDefinition(known))
            : null;
}

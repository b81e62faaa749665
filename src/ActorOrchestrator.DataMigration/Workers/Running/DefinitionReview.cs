using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Compares the tables that statements have changed with the source's server (decision 0046).</summary>
/// <remarks>A server shows only the present. So the definitions are read first, and are compared when the binlog has
/// been followed up to that moment. A table that a statement has changed in between is read again. A backlog therefore
/// costs two readings, and a source that is never idle is compared too.</remarks>
internal sealed class DefinitionReview(KeyMirror mirror, IServerSource source)
{
    private readonly Dictionary<TableName, string> _warnings = [];
    private Dictionary<TableName, TableSchema> _tracked = [];
    private Dictionary<TableName, TableSchema>? _shown;
    private ImmutableSortedDictionary<TableName, SyncTable>? _reviewed;

    /// <summary>Each lasts until its table is compared again, or the subtask restarts.</summary>
    public IEnumerable<string> Warnings => _warnings.Values;

    /// <summary>Whether <see cref="ReviewAsync"/> may have something to do. It is asked for each transaction.</summary>
    public bool IsDue(SyncState state) =>
        !ReferenceEquals(_reviewed, state.Tables) && state is { Unit: SyncUnit.Sync, Cursor.Step: 0 };

    /// <summary>Adds the corrections to a step, so that its position is not committed without them.</summary>
    public async ValueTask<SyncStep> ReviewAsync(SyncStep step, bool isAtEnd, CancellationToken stop)
    {
        while (_shown is null || await source.HasReachedShownAsync(isAtEnd, stop).ConfigureAwait(false))
        {
            step = Compare(step);
            _tracked = step.State.Tables.Where(table => table.Value is { NeedsComparison: true, IsDropped: false })
                .ToDictionary(table => table.Key, table => table.Value.Schema);
            if (_tracked.Count is 0)
            {
                (_reviewed, _shown) = (step.State.Tables, null);
                break;
            }

            _shown = await source.ShowAsync(_tracked.Keys, stop).ConfigureAwait(false);
        }

        return step;
    }

    /// <summary>Discards the definitions that a statement has outdated. This cannot wait for the comparison: a table
    /// that was swapped with another one and back would look unchanged.</summary>
    public void OnStatement(SyncState after)
    {
        foreach ((TableName name, TableSchema tracked) in _tracked)
        {
            if (!ReferenceEquals(after.Tables.GetValueOrDefault(name)?.Schema, tracked))
            {
                _ = _tracked.Remove(name);
            }
        }

        foreach (TableName gone in _warnings.Keys.Where(name => !after.Tables.ContainsKey(name)))
        {
            _ = _warnings.Remove(gone);
        }
    }

    private SyncStep Compare(SyncStep step)
    {
        OnStatement(step.State);
        foreach (TableName name in _tracked.Keys)
        {
            step = mirror.Compare(step, name, _shown!.GetValueOrDefault(name), out string? warning);
            _ = _warnings.Remove(name);
            if (warning is not null && _warnings.Count < Limits.SourceWarnings)
            {
                _warnings[name] = warning;
            }
        }

        return step;
    }
}

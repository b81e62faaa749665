using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Changes;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <content>Foreign keys. All of them are tracked, with the names of the source; the target gets those it can have.
/// </content>
internal sealed partial class SyncCore
{
    private ImmutableSortedDictionary<TableName, SyncTable>? _tied;
    private Dictionary<TableName, KeyTie> _ties = [];

    /// <summary>Null unless the target mirrors the tables of a server.</summary>
    public KeyMirror? Mirror => IsMirrored ? KeyChanges : null;

    private KeyMirror? KeyChanges => field ??= config.IsBetweenServers ? new KeyMirror(config, Keys, _filter) : null;

    private KeyRules Keys => field ??= new KeyRules(config, Route);

    private SyncStep Marked(SyncState before, LogEvent.Ddl ddl, SyncStep step) =>
        Mirror is null ? step : step with { State = KeyMirror.Mark(before, ddl, step, replaced.At(ddl.End)) };

    private KeyTie? TieOf(SyncState state, TableName target)
    {
        if (!ReferenceEquals(_tied, state.Tables))
        {
            (_tied, _ties) = (state.Tables, KeyTies.Of(state.Tables, Keys));
        }

        return _ties.Count is 0 ? null : _ties.GetValueOrDefault(target);
    }
}

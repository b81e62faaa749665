using ActorOrchestrator.DataMigration.Schemas;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <content>Foreign keys. All of them are tracked, with the names of the source; the target gets those it can have.
/// </content>
internal sealed partial class SyncCore
{
    private ImmutableSortedDictionary<TableName, SyncTable>? _tied;
    private Dictionary<TableName, KeyTie> _ties = [];

    private KeyRules Keys => field ??= new KeyRules(config, Route);

    private KeyTie? TieOf(SyncState state, TableName target)
    {
        if (!ReferenceEquals(_tied, state.Tables))
        {
            (_tied, _ties) = (state.Tables, KeyTies.Of(state.Tables, Keys));
        }

        return _ties.Count is 0 ? null : _ties.GetValueOrDefault(target);
    }

    /// <summary>The parts that do to the keys of the target what a statement has done to those of a table.</summary>
    private IEnumerable<ForeignKeyChange> KeyChanges(TableName name, TableSchema before, TableSchema after)
    {
        // Their columns may have got other names, which the target follows by itself.
        IEnumerable<ForeignKey> Only(TableSchema one, TableSchema other) =>
            Keys.Kept(name, one.ForeignKeys.ExceptBy(other.ForeignKeys.Select(Identity), Identity));
        (string, bool, bool) Identity(ForeignKey key) => (key.Name, key.CascadesDeletes, key.CascadesUpdates);

        return
        [
            .. Only(before, after).Select(key => new DropForeignKey(name, key.Name) { Definition = key }),
            .. Only(after, before).Select(key => new AddForeignKey(name, key)),
        ];
    }
}

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <content>Schemas that an operator has set, since those that the log has led to are wrong.</content>
internal sealed partial class SyncCore
{
    /// <summary>Gives tables their forced schemas, each one once: the state that has one says so itself, and both are
    /// stored together. Nothing is written downstream.</summary>
    private SyncState Force(SyncState state)
    {
        if (forced.IsEmpty && state.Forced.IsEmpty)
        {
            return state;
        }

        SyncState next = state;
        foreach (ForcedSchema schema in forced.Where(one => !state.Forced.Contains(one.Revision)))
        {
            next = Route(schema.Table) is { } target
                ? Force(next, schema.Table, target, TableSchema.Parse(schema.Schema))
                : next;
        }

        // What is not ordered any more will never be again, so it need not be remembered.
        return next with { Forced = [.. forced.Select(schema => schema.Revision)] };
    }

    private SyncState Force(SyncState state, TableName name, TableName target, TableSchema schema)
    {
        SyncTable before = state.Tables.GetValueOrDefault(name) ?? new SyncTable(target, schema);

        // An operator's schema is stored in normal form, which has no foreign keys.
        SyncTable after = before with
        {
            Schema = schema.WithForeignKeys(before.Schema.ForeignKeys),
            Park = null,
            IsDropped = false,
        };

        // A table that was left before a DDL comes to it again: with another schema it may get another answer.
        return before.Park is null
            ? state with { Tables = state.Tables.SetItem(name, after) }
            : Parks.GoBack(state, [new(name, after)]);
    }
}

using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Finds out whose rows a table of the target has.</summary>
internal static class TargetOwner
{
    /// <summary>Without an order, a subtask deletes only rows that nobody else has written, and no table that people
    /// may be using already.</summary>
    public static async ValueTask<bool> MayEmptyAsync(
        IServerTarget target, SyncState state, TableName name, CancellationToken stop) => state.Tables[name] switch
        {
            { Pending.IsOrdered: true } => true,
            { Pending: null } when CopyRules.IsLate(state) => false,
            var table =>
                table.IsOwn && !await IsSharedAsync(target, state, name, table.Target, stop).ConfigureAwait(false),
        };

    /// <summary>Whether another upstream table goes where this one does.</summary>
    public static async ValueTask<bool> IsSharedAsync(
        IServerTarget target, SyncState state, TableName name, TableName to, CancellationToken stop) =>
        state.Tables.Any(other => other.Key != name && other.Value.Target == to)
        || await target.IsSharedAsync(to, exceptSources: [], stop).ConfigureAwait(false);
}

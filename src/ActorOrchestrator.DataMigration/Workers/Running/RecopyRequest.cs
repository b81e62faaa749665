using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>A failure that a new copy of some source tables cures.</summary>
/// <remarks>It is not stored: after a crash, the next runner meets the same failure.</remarks>
internal sealed class RecopyRequest(RunnerSetting setting, RunnerException failure, ImmutableArray<TableName> tables)
{
    /// <summary>What the failure's message adds while <c>auto-recopy</c> is off.</summary>
    public string Advice => $"With auto-recopy: true in the task file, the task copies {AddedTables.List(tables)} "
        + "again by itself, as ao task copy does.";

    /// <summary>The state in which the tables and their dependents are to be emptied and copied.</summary>
    /// <exception cref="RunnerException">The original failure, if one of them must not be emptied.</exception>
    public async ValueTask<SyncState> StartAsync(SyncState state, IServerTarget target, CancellationToken stop)
    {
        SubtaskConfig config = setting.Config;
        long now = setting.Time.GetUtcNow().ToUnixTimeMilliseconds();
        var schemas = state.Tables.Where(one => !one.Value.IsDropped)
            .ToDictionary(one => one.Key, one => one.Value.Schema);
        if (!tables.All(schemas.ContainsKey))
        {
            throw failure;
        }

        // One upgrade script can alter many parents of a child that is empty already.
        IEnumerable<TableName> dependents = CopyDependents.Of(tables, schemas).Select(one => one.Table)
            .Where(name => state.Tables[name].Pending is not { IsBegun: false });
        foreach (TableName name in tables.Concat(dependents).ToArray())
        {
            SyncTable table = state.Tables[name];
            bool isShared =
                await TargetOwner.IsSharedAsync(target, state, name, table.Target, stop).ConfigureAwait(false);
            string? why = isShared ? "other tables or tasks write to it" : AutoRecopy.WhyNot(config, name, table, now);
            if (why is not null)
            {
                throw new RunnerException(
                    failure.Code, $"{failure.Reason} auto-recopy does not empty {table.Target}: {why}.", cause: failure)
                {
                    Statement = failure.Statement,
                };
            }

            state = AutoRecopy.Start(state, name, config.Settings, now);
        }

        return state;
    }
}

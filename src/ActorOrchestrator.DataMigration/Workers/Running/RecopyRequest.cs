using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>A failure that a new copy of some source tables cures.</summary>
/// <remarks>It is not stored: after a crash, the next runner meets the same failure.</remarks>
internal sealed class RecopyRequest(RunnerSetting setting, RunnerException failure, ImmutableArray<TableName> tables)
{
    /// <summary>The command that copies some source tables again.</summary>
    public static string CommandFor(SubtaskConfig config, SyncState state, IEnumerable<TableName> tables)
    {
        IEnumerable<string> targets = tables.Select(name => state.Tables[name].Target).Distinct()
            .Select(target => ShellWord.Of(target));
        return $"ao task copy {ShellWord.Of(config.Task)} {string.Join(' ', targets)}";
    }

    /// <summary>The failure's message while <c>auto-recopy</c> is off.</summary>
    public string Explain(SyncState state)
    {
        string reason = setting.Config.HasMembership ? WithCommand(state.Tables[tables[0]].Target) : failure.Reason;
        if (failure.Fact is { } fact)
        {
            // Only the copy leads to equal rows, so it comes before the other ways past the statement.
            reason = $"{fact} To repair that, run {CommandFor(setting.Config, state, tables)}. Otherwise:"
                + failure.Reason[fact.Length..];
        }

        return $"{reason} With auto-recopy: true in the task file, the task copies {AddedTables.List(tables)} again by "
            + "itself, as ao task copy does.";
    }

    /// <summary>The state in which the tables and their dependents are to be emptied and copied.</summary>
    /// <exception cref="RunnerException">The original failure, if one of them must not be emptied.</exception>
    public async ValueTask<SyncState> StartAsync(
        SyncState state, SyncCore core, IServerTarget target, CancellationToken stop)
    {
        SubtaskConfig config = setting.Config;
        long now = setting.Time.GetUtcNow().ToUnixTimeMilliseconds();
        var schemas = state.Tables.Where(one => !one.Value.IsDropped)
            .ToDictionary(one => one.Key, one => one.Value.Schema);
        if (!tables.All(schemas.ContainsKey))
        {
            throw failure;
        }

        if (config.HasMembership)
        {
            return core.Settle(tables.Aggregate(state, (before, name) => Leave(before, core, name, now)));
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
                throw Refusal(table.Target, why);
            }

            state = AutoRecopy.Start(state, name, config.Settings, now);
        }

        return state;
    }

    private SyncState Leave(SyncState state, SyncCore core, TableName name, long now)
    {
        SyncTable table = state.Tables[name];

        // No copy of a shard can take another definition than the log has led to.
        string? why = failure.Redefined is null
            ? AutoRecopy.WhyNot(setting.Config, name, table, now)
            : "its shards would have different definitions";
        if (why is not null)
        {
            throw Refusal(table.Target, why);
        }

        var cause = new Remains(table.Target, RemainsFate.Replaced, $"a statement about {name} cannot be repeated");
        return core.Merges.Leave(AutoRecopy.Count(state, name, now), cause, failure.Statement);
    }

    private string WithCommand(TableName target)
    {
        // An error about a shard has the name of the shard, but the command copies the whole merged table.
        string original = Remedy.Copy(failure.Redefined ?? failure.Differing ?? target);
        string command = MergeRules.CopyCommand(setting.Config, target);
        string reason = failure.Reason.Replace(original, command, StringComparison.Ordinal);
        return !setting.Config.HasMembership || reason.Contains(command, StringComparison.Ordinal)
            ? reason
            : $"{reason} Or copy the table again from all shards: {command}.";
    }

    private RunnerException Refusal(TableName target, string why) =>
        new(failure.Code, $"{WithCommand(target)} auto-recopy does not empty {target}: {why}.", cause: failure)
        {
            Statement = failure.Statement,
        };
}

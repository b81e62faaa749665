using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.Target.Ddl;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Finds out before the outage whether the rollback tasks would work.</summary>
internal sealed class RollbackCheck(ConnectedTask task, SourceTopology topology)
{
    private TaskServers Servers => task.Servers;

    /// <summary>Why no rollback is possible; null if one is.</summary>
    public async Task<string?> WhyImpossibleAsync(CancellationToken stop)
    {
        if (!Servers.Target.Profile.HasLog || !Servers.Target.Profile.LogsRows)
        {
            return "the target writes no binlog in ROW format";
        }

        if (await Servers.Target.TryQueryAsync("SHOW BINARY LOGS", stop).ConfigureAwait(false) is null)
        {
            return "the target's account lacks REPLICATION CLIENT, so the position of its binlog is not known";
        }

        // An empty block-allow-list would select every table of the target.
        if (Servers.Sources.FirstOrDefault(source => !source.Tables.Moved.Any()) is { } empty)
        {
            return $"the task migrates no table of the {empty.Server.Name}";
        }

        return Servers.Tables.Where(table => table.Count() > 1
                || table.Any(shard => !ShardColumns.Of(shard.Source.Config, shard.Name).IsEmpty))
            .Select(table => $"{table.Key} is merged, and no task can split it")
            .FirstOrDefault();
    }

    /// <summary>Runs the checks of <c>ao task check</c> on each rollback task.</summary>
    public async Task<RollbackFacts> RunAsync(RollbackFiles files, CancellationToken stop)
    {
        var check = new MySqlCheck { RemoveMeta = true, IsRollback = true };
        List<string> errors = [.. FindSharedTables().Take(1)];
        List<string> warnings = [];
        try
        {
            foreach (ComparedSource source in Servers.Sources)
            {
                SourceServer primary = topology.PrimaryOf(source);
                TaskConfig config = files.TaskOf(source);
                string subject = $"The rollback task {config.Name}, whose target is {primary.Login.Address},";
                ImmutableArray<CheckFinding> findings =
                    await check.RunAsync(config, [files.Source], stop).ConfigureAwait(false);

                // The triggers are dropped before the task starts. Its rules may name schemas that are still missing.
                ILookup<bool, string> byError = findings
                    .Where(finding => finding.Item is not (CheckItems.TargetTrigger or CheckItems.Rules))
                    .ToLookup(finding => finding.IsError, finding => $"{finding.Code}  {finding.Message}");
                errors.AddRange(byError[true].Select(text => $"{subject} would fail: {text}"));
                warnings.AddRange(byError[false]
                    .Concat(await CheckDefaultCollationsAsync(primary, stop).ConfigureAwait(false))
                    .Select(text => $"{subject} has a warning: {text}"));
            }
        }
        catch (RunnerException failure)
        {
            errors.Add($"The rollback task could not be checked: {failure.Message}");
        }

        return new RollbackFacts { Errors = [.. errors], Warnings = [.. warnings] };
    }

    private IEnumerable<string> FindSharedTables() =>
        from table in Servers.Tables
        let why = task.WhyShared(table.Key)
        where why is not null
        select $"The rollback task would replicate foreign rows of {table.Key}, possibly in a loop: {why}.";

    /// <summary>A table that an application creates later gets the default collation of its schema, or of the
    /// character set that it names.</summary>
    private async Task<IEnumerable<string>> CheckDefaultCollationsAsync(SourceServer primary, CancellationToken stop)
    {
        IEnumerable<string> schemas = Servers.Tables.Select(table => table.Key.Schema).Distinct(StringComparer.Ordinal);
        List<string[]> defaults = await Servers.Target.QueryAsync(
            "SELECT DEFAULT_COLLATION_NAME FROM information_schema.SCHEMATA "
            + $"WHERE SCHEMA_NAME IN ({string.Join(',', schemas.Select(Quoted.Text))});"
            + "SELECT DEFAULT_COLLATE_NAME FROM information_schema.CHARACTER_SETS WHERE CHARACTER_SET_NAME='utf8mb4'",
            stop).ConfigureAwait(false);
        Collations known = await TaskServers.ReadCollationsAsync(primary.Connection, stop).ConfigureAwait(false);
        return defaults.Select(row => row[0]).Distinct(StringComparer.Ordinal)
            .Where(name => known.CounterpartOf(name, out _) is null)
            .Select(name => $"That server lacks {name}, a default collation of the new server. A new table or column "
                + "with it stops the rollback task, so name a collation that both servers have in each DDL.");
    }
}

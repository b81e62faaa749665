using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Looks for late writes on a former source to which the rollback task writes too.</summary>
/// <remarks>A task commits its rows together with a checkpoint in the meta schema, and an application does not. DDLs
/// have no such signature, and are not counted.</remarks>
internal static class ApplicationWrites
{
    /// <exception cref="RunnerException">AO-CHK-4840: the binlog cannot be read from there.</exception>
    public static async Task<bool> AnyAsync(ComparedSource source, LogPlace since, CancellationToken stop)
    {
        LogPlace end = await source.EndAsync(stop).ConfigureAwait(false);
        try
        {
            // Another server without GTIDs cannot prove that there were none.
            if (await source.ScanAsync(since, stop).ConfigureAwait(false) is not { } log)
            {
                return true;
            }

            await using (log.ConfigureAwait(false))
            {
                return await ScanAsync(log, source, end, stop).ConfigureAwait(false);
            }
        }
        catch (BinlogException failure)
        {
            throw new RunnerException(
                ComparedServer.FailureCode, $"The binlog of the {source.Server.Name} cannot be read: {failure.Detail}",
                cause: failure);
        }
    }

    private static async Task<bool> ScanAsync(
        BinlogClient log, ComparedSource source, LogPlace end, CancellationToken stop)
    {
        (bool hasRows, bool hasCheckpoint) = (false, false);
        while (await log.ReadAsync(stop).ConfigureAwait(false) is { } next)
        {
            switch (next)
            {
                case BeginEvent begin when begin.Checkpoint.Position >= end.At.Position:
                    return false;
                case BeginEvent:
                    (hasRows, hasCheckpoint) = (false, false);
                    break;
                case RowsEvent { Table: var table }:
                    hasRows |= source.Tables.TargetOf(new TableName(table.Schema, table.Name)) is not null;
                    hasCheckpoint |= table.Schema.Equals(source.Config.MetaSchema, StringComparison.OrdinalIgnoreCase);
                    break;
                case QueryEvent { ChangesRows: true } query:
                    hasRows |= !new LoggedStatement(query).Tables
                        .Any(name => NameRules.IsHousekeeping(name.Schema, name.Table));
                    break;
                case CommitEvent when hasRows && !hasCheckpoint:
                case IncidentEvent:
                    return true;
            }
        }

        return false;
    }
}

using System.Security.Cryptography;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas.Expressions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Whether the binlog of a source has all that a subtask needs, and may be read.</summary>
internal sealed class BinlogCheck(CheckedServer server, SubtaskConfig config, CheckReport report)
{
    /// <param name="tables">Those of this source.</param>
    /// <param name="isNew">Whether it has no checkpoint, so that <c>meta</c> counts.</param>
    /// <param name="stop">Gives up.</param>
    public async Task RunAsync(IReadOnlyList<MovedTable> tables, bool isNew, CancellationToken stop)
    {
        if (config.From.Server is not { } login)
        {
            return;
        }

        // Not the task's id: the server would disconnect a running subtask.
        uint id = (uint)RandomNumberGenerator.GetInt32(1 << 30, int.MaxValue);
        BinlogOptions options =
            ReplicationOptions.Of(login, id) with { StopAtEnd = true, ReconnectsMax = 0, AllowStatements = true };
        if (await FindAsync(options, tables, stop).ConfigureAwait(false) is not { } found)
        {
            return;
        }

        foreach (SourceFinding finding in found)
        {
            Report(finding);
        }

        if (config.From.ServerId is not 0 && server.Profile.Id == config.From.ServerId)
        {
            report.Error(
                "AO-CHK-4806", CheckItems.ServerId,
                $"{server.Name}: server-id in its file is the server's own. Remove it, and run `ao source update`.");
        }

        CheckImage(tables);
        if (isNew && config.Mode is TaskMode.Incremental
            && !found.Any(one => one.Problem is SourceProblem.NoLog or SourceProblem.MissingPrivilege))
        {
            await CheckStartAsync(options, stop).ConfigureAwait(false);
        }
    }

    /// <returns>Null if the replication client cannot ask, which is a finding.</returns>
    private async Task<ImmutableArray<SourceFinding>?> FindAsync(
        BinlogOptions options, IReadOnlyList<MovedTable> tables, CancellationToken stop)
    {
        var needs = new SourceNeeds(_ => false) { Gtids = config.From.EnableGtid };
        try
        {
            SourceMonitor source = await SourceMonitor.OpenAsync(options, needs, stop).ConfigureAwait(false);
            await using (source.ConfigureAwait(false))
            {
                // What is wrong with a table itself has been told with its definition.
                var names = tables.ToImmutableDictionary(table => (QualifiedName)table.Name, _ => default(SourceTable));
                return SourceCheck.Of(source.State with { Tables = names }, needs);
            }
        }
        catch (BinlogException failure)
        {
            report.Error("AO-CHK-4801", "", $"{server.Name}: {failure.Detail}");
            return null;
        }
    }

    private void Report(SourceFinding finding)
    {
        (string code, string item) = finding.Problem switch
        {
            SourceProblem.StatementFormat => ("AO-CHK-4804", CheckItems.BinlogFormat),
            SourceProblem.NoServerId => ("AO-CHK-4806", CheckItems.ServerId),
            SourceProblem.MissingPrivilege => ("AO-CHK-4807", CheckItems.ReplicationPrivilege),
            SourceProblem.LogFilter or SourceProblem.ReplicaFilter => ("AO-CHK-4808", CheckItems.BinlogDb),
            _ => ("AO-CHK-4803", CheckItems.BinlogEnable),
        };
        bool isError = finding.Problem is not (SourceProblem.ReplicationStands or SourceProblem.ShortRetention);
        string other = finding.Problem is SourceProblem.NoGtids ? " Or set enable-gtid: false in its file." : "";
        report.Add(code, isError, item, $"{server.Name}: {finding.Text}{other}");
    }

    private void CheckImage(IReadOnlyList<MovedTable> tables)
    {
        if (server["binlog_row_image"] is not ("MINIMAL" or "NOBLOB"))
        {
            return;
        }

        IEnumerable<string> needs =
            from table in tables
            from filter in config.ExpressionFiltersOf(table.Name)
            from text in new[] { filter.UpdateOldValueExpr, filter.UpdateNewValueExpr, filter.DeleteValueExpr }
            where text is not "" && SqlExpression.Parse(text).Columns
                .Any(column => table.Schema.Key?.Columns.Any(part => part.Name.Is(column.Name)) is false)
            select $"the filter \"{text}\" on {table.Name}";
        foreach (string need in config.Settings.SafeMode ? needs.Append("safe-mode") : needs)
        {
            report.Error(
                "AO-CHK-4805", CheckItems.RowImage,
                $"{server.Name}: {need} needs full row images, but "
                + server.Profile.AdviseChange("binlog_row_image", "FULL"));
        }
    }

    private async Task CheckStartAsync(BinlogOptions options, CancellationToken stop)
    {
        if (config.Settings.Meta is not { } meta)
        {
            report.Warn(
                "AO-CHK-4809", CheckItems.MetaPosition,
                $"{server.Name} has no meta, so changes before the task's start are not moved. To include them, set "
                + "meta: { binlog-name: FILE, binlog-pos: OFFSET }.");
            return;
        }

        try
        {
            BinlogCheckpoint start = meta.BinlogGtid is "" || (!config.From.EnableGtid && meta.BinlogName is not "")
                ? new(new BinlogPosition(meta.BinlogName, meta.BinlogPos), null)
                : new(null, GtidSet.Parse(server.Profile.Flavor, meta.BinlogGtid));
            BinlogClient client = await BinlogClient.ConnectAsync(options, start, stop).ConfigureAwait(false);
            await using (client.ConfigureAwait(false))
            {
                await client.ReadAsync(stop).ConfigureAwait(false);
            }
        }
        catch (Exception failure) when (failure is BinlogException or FormatException)
        {
            report.Error(
                "AO-CHK-4809", CheckItems.MetaPosition,
                $"{server.Name} cannot be read from the position in meta: "
                + $"{(failure as BinlogException)?.Detail ?? failure.Message} Correct meta (SHOW BINARY LOGS lists the "
                + "files), or set task-mode: all.");
        }
    }
}

using System.Security.Cryptography;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.Values.Expressions;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Whether the binlog of a source has all that a subtask needs, and may be read.</summary>
internal sealed class BinlogCheck(CheckedServer server, SubtaskConfig config, CheckReport report)
{
    /// <param name="tables">Those of this source.</param>
    /// <param name="isNew">Whether it has no checkpoint, so that <c>meta</c> counts.</param>
    /// <param name="stop">Gives up.</param>
    public async Task RunAsync(IReadOnlyList<MovedTable> tables, bool isNew, CancellationToken stop)
    {
        if (server["log_bin"] is not "ON")
        {
            report.Error(
                "AO-CHK-4803", CheckItems.BinlogEnable,
                $"{server.Name} writes no binlog. Write log-bin and binlog-format=ROW under [mysqld] in its option "
                + "file, and restart it.");
            return;
        }

        CheckVariables();
        CheckImage(tables);
        await CheckReplicaAsync(stop).ConfigureAwait(false);
        string log = !server.IsMariaDb && server.Version >= new Version(8, 2) ? "BINARY LOG" : "MASTER";
        List<string[]>? status = await server.TryQueryAsync($"SHOW {log} STATUS", stop).ConfigureAwait(false);
        if (status is [[_, _, var only, var ignored, ..]])
        {
            CheckSchemas(tables, only, ignored);
        }

        if (status is null || !server.Grants.Has("REPLICATION SLAVE"))
        {
            report.Error(
                "AO-CHK-4807", CheckItems.ReplicationPrivilege,
                $"{server.Name}: the account may not read the binlog. Type: "
                + server.Grant("REPLICATION SLAVE, REPLICATION CLIENT"));
        }
        else if (isNew && config is { Mode: TaskMode.Incremental, From.Server: { } login })
        {
            await CheckStartAsync(login, stop).ConfigureAwait(false);
        }
    }

    private string Set(string assignment) =>
        $"Type: SET GLOBAL {assignment}; write it into the option file too, and let the clients of {config.Source} "
        + "reconnect.";

    private void CheckVariables()
    {
        if (server["binlog_format"] is not ("ROW" or "") and var format)
        {
            report.Error(
                "AO-CHK-4804", CheckItems.BinlogFormat,
                $"{server.Name} has binlog_format {format}, which logs statements in place of rows. "
                + Set("binlog_format = 'ROW'"));
        }

        if (server["server_id"] is "0" || server["server_id"].Is($"{config.From.ServerId}"))
        {
            report.Error("AO-CHK-4806", CheckItems.ServerId, server["server_id"] is "0"
                ? $"{server.Name} has server_id 0, and refuses replicas. {Set("server_id = 1")}"
                : $"{server.Name}: server-id in its file is the server's own. Remove it, and type `ao source update`.");
        }

        if (config.From.EnableGtid && !server.IsMariaDb && server["gtid_mode"] is not "ON")
        {
            report.Error(
                "AO-CHK-4803", CheckItems.BinlogEnable,
                $"{server.Name} has gtid_mode {server["gtid_mode"]}. Write enable-gtid: false in its file, or restart "
                + "it with gtid-mode=ON and enforce-gtid-consistency=ON.");
        }
    }

    private async Task CheckReplicaAsync(CancellationToken stop)
    {
        if ((server["log_slave_updates"] is "OFF" || server["log_replica_updates"] is "OFF")
            && (await server.StatusAsync("Slave_running", stop).ConfigureAwait(false) is "ON") is var replicates
            && (replicates || server["read_only"] is "ON"))
        {
            report.Add(
                "AO-CHK-4803", replicates, CheckItems.BinlogEnable,
                $"{server.Name} seems to be a replica that does not log what it replicates. Restart it with "
                + "log-slave-updates, or read from its primary.");
        }
    }

    private void CheckImage(IReadOnlyList<MovedTable> tables)
    {
        if (server["binlog_row_image"] is not (("MINIMAL" or "NOBLOB") and var image))
        {
            return;
        }

        IEnumerable<string> needs =
            from table in tables
            from filter in table.FiltersOf(config)
            from text in new[] { filter.UpdateOldValueExpr, filter.UpdateNewValueExpr, filter.DeleteValueExpr }
            where text is not "" && SqlExpression.Parse(text).Columns
                .Any(column => table.Schema.Key?.Columns.Any(part => part.Name.Is(column.Name)) is false)
            select $"the filter \"{text}\" on {table.Name}";
        foreach (string need in config.Settings.SafeMode ? needs.Append("safe-mode") : needs)
        {
            report.Error(
                "AO-CHK-4805", CheckItems.RowImage,
                $"{server.Name} has binlog_row_image {image}, but {need} needs full row images. "
                + Set("binlog_row_image = 'FULL'"));
        }
    }

    private void CheckSchemas(IReadOnlyList<MovedTable> tables, string only, string ignored)
    {
        foreach (string schema in tables.Select(table => table.Name.Schema).Distinct(StringComparer.Ordinal)
            .Where(name => only is "" ? ignored.Split(',').Any(name.Is) : !only.Split(',').Any(name.Is)))
        {
            report.Error(
                "AO-CHK-4808", CheckItems.BinlogDb,
                $"{server.Name} does not log changes of {Quoted.Write(schema)}. Restart it "
                + (only is "" ? $"without binlog-ignore-db={schema}." : $"with binlog-do-db={schema}."));
        }
    }

    private async Task CheckStartAsync(DatabaseServer login, CancellationToken stop)
    {
        if (config.Settings.Meta is not { } meta)
        {
            report.Warn(
                "AO-CHK-4809", CheckItems.MetaPosition,
                $"{server.Name} has no meta, so changes before the task's start are not moved. To include them, write "
                + "meta: { binlog-name: FILE, binlog-pos: OFFSET }.");
            return;
        }

        try
        {
            ServerFlavor flavor = server.IsMariaDb ? ServerFlavor.MariaDb : ServerFlavor.MySql;
            BinlogCheckpoint start = meta.BinlogGtid is "" || (!config.From.EnableGtid && meta.BinlogName is not "")
                ? new(new BinlogPosition(meta.BinlogName, meta.BinlogPos), null)
                : new(null, GtidSet.Parse(flavor, meta.BinlogGtid));

            // Not the task's id: the server would disconnect a running subtask.
            uint id = (uint)RandomNumberGenerator.GetInt32(1 << 30, int.MaxValue);
            BinlogOptions options =
                ReplicationOptions.Of(login, id) with { StopAtEnd = true, ReconnectsMax = 0, AllowStatements = true };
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
                + "files), or write task-mode: all.");
        }
    }
}

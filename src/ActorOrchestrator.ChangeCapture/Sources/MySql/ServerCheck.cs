using System.Globalization;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Finds all that is wrong with a server for a feed, each with what to type.</summary>
internal static class ServerCheck
{
    public static IEnumerable<Finding> Settings(SqlSession server)
    {
        string set = server.IsMariaDb ? "SET GLOBAL" : "SET PERSIST";
        string keep = server.IsMariaDb ? " Change it in the server's configuration too." : "";
        if (server["log_bin"] is not "ON")
        {
            yield return Wrong(server, "log_bin is OFF. Restart the server with --log-bin.");
        }

        foreach ((string name, string wanted) in (ValueTuple<string, string>[])
            [("binlog_format", "ROW"), ("binlog_row_image", "FULL"), ("binlog_row_metadata", "FULL")])
        {
            if (!server[name].Equals(wanted, StringComparison.Ordinal))
            {
                yield return Wrong(server, server[name] is ""
                    ? $"It has no {name}. A feed needs MySQL 8.0 or MariaDB 10.5."
                    : $"{name} is {server[name]}.{keep} Type: {set} {name} = '{wanted}';");
            }
        }

        if (!server.IsMariaDb && server["gtid_mode"] is not "ON")
        {
            string[] steps = ["OFF", "OFF_PERMISSIVE", "ON_PERMISSIVE", "ON"];
            IEnumerable<string> rest = steps[(steps.IndexOf(server["gtid_mode"]) + 1)..]
                .Select(step => $" SET PERSIST gtid_mode = {step};");
            yield return Wrong(server, $"gtid_mode is {server["gtid_mode"]}. Type, on replicas too: "
                + $"SET PERSIST enforce_gtid_consistency = ON;{string.Concat(rest)}");
        }

        if ((server["log_slave_updates"] is "OFF" || server["log_replica_updates"] is "OFF")
            && !(server.IsMariaDb && server["gtid_slave_pos"] is ""))
        {
            yield return Wrong(server, "It does not log what it replicates. Restart it with --log-slave-updates.")
                with
            { IsWarning = true };
        }
    }

    public static async Task<ImmutableArray<Finding>> RunAsync(SqlSession server, FeedSpec spec, CancellationToken stop)
    {
        List<string?[]> lines = await server.QueryAsync("SHOW GRANTS", stop).ConfigureAwait(false);
        string user = await server.ScalarAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        int at = user.LastIndexOf('@');
        string account = $"{Quoted.Text(user[..at])}@{Quoted.Text(user[(at + 1)..])}";
        var found = await server.TablesAsync(spec.Filter.Passes, stop).ConfigureAwait(false);
        List<ChangeTable> tables = [];
        foreach ((QualifiedName name, _) in found)
        {
            tables.AddRange(await TableShape.ReadAsync(server, name, stop).ConfigureAwait(false) is { } shape
                ? [shape.Table]
                : []);
        }

        string readers = await server.ScalarAsync(
            "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE COMMAND LIKE 'Binlog Dump%'", stop)
            .ConfigureAwait(false);
        return
        [
            .. Settings(server),
            .. Privileges(server, new Grants(lines.Select(line => line[0] ?? "")), account, spec, found.Count > 0),
            .. found.Where(table => table.IsVersioned).Take(Limits.Notes).Select(table => new Finding(
                "AO-CAP-8205",
                $"{table.Name} is system-versioned, so its log has history rows too. Leave it out of tables.")),
            .. TableCheck.Of(spec, [.. tables]),
            .. int.Parse(readers, CultureInfo.InvariantCulture) < Limits.LogReaders ? (Finding[])[] :
            [
                Wrong(server,
                    $"{readers} connections are already reading its whole log. Put more tables into fewer feeds.")
                    with { IsWarning = true },
            ],
        ];
    }

    private static Finding Wrong(SqlSession server, string what) =>
        new("AO-CAP-8101", $"{server.Options.Host}:{server.Options.Port}: {what}");

    private static IEnumerable<Finding> Privileges(
        SqlSession server, Grants grants, string account, FeedSpec spec, bool seesTables)
    {
        if (!grants.Has("REPLICATION SLAVE") || !(grants.Has("REPLICATION CLIENT") || grants.Has("BINLOG MONITOR")))
        {
            yield return Wrong(server, "The account may not read the log. Type: GRANT REPLICATION SLAVE, "
                + $"REPLICATION CLIENT ON *.* TO {account};");
        }

        // Without the privilege a table is invisible, and a snapshot would leave it out without a word.
        string[] hidden =
        [
            .. from rule in spec.Filter.Rules
               let schema = rule.Schema.Glob is null ? rule.Schema.Text : ""
               let table = schema is not "" && rule.Table.Glob is null ? rule.Table.Text : ""
               where spec.HasSnapshot && !rule.IsNot && !grants.Has("SELECT", schema, table)
               select $"GRANT SELECT ON {Part(schema)}.{Part(table)} TO {account};",
        ];
        if (hidden is not [])
        {
            yield return Wrong(server, "A snapshot leaves out the tables that the account may not read. Type: "
                + string.Join(' ', hidden.Distinct(StringComparer.Ordinal))) with
            { IsWarning = seesTables };
        }
        else if (!seesTables)
        {
            yield return Wrong(
                server, $"No table matches {string.Join(", ", spec.Tables)} yet.") with
            { IsWarning = true };
        }

        static string Part(string name) => name is "" ? "*" : Quoted.Write(name);
    }
}

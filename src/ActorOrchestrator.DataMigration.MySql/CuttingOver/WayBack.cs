using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>The files of tasks that carry what applications write to the target back to the former sources.
/// </summary>
internal static class WayBack
{
    /// <summary>Why there is none; null if there is one.</summary>
    public static async Task<string?> WhyNotAsync(TaskServers servers, CancellationToken stop)
    {
        if (!servers.Target.Profile.HasLog || !servers.Target.Profile.LogsRows)
        {
            return "the target writes no binlog in ROW format";
        }

        if (await servers.Target.TryQueryAsync("SHOW BINARY LOGS", stop).ConfigureAwait(false) is null)
        {
            return "the target's account lacks REPLICATION CLIENT, so the position of its log is not known";
        }

        return servers.Tables.Where(table => table.Count() > 1
                || table.Any(shard => !ShardColumns.Of(shard.Source.Config, shard.Name).IsEmpty))
            .Select(table => $"{table.Key} is merged, and no task can split it")
            .FirstOrDefault();
    }

    /// <summary>One source, and a task for each former source. Passwords are left to environment variables.</summary>
    /// <param name="servers">Of the task.</param>
    /// <param name="end">Of the target's log, before the first write of an application.</param>
    /// <param name="primaryOf">The server that takes the writes of a source.</param>
    public static IEnumerable<(string Name, string Text)> Files(
        TaskServers servers, BinlogPosition end, Func<ComparedSource, DatabaseServer> primaryOf)
    {
        SubtaskConfig first = servers.Sources[0].Config;
        string id = $"{string.Concat(first.Task.EnumerateRunes().Take(12))}-target";
        yield return ("source-back.yaml", $"""
            source-id: {JsonText.Of(id)}
            from: {Login(first.To.Server!, "TARGET_PASSWORD")}

            """);
        foreach ((int at, ComparedSource source) in servers.Sources.Index())
        {
            string suffix = servers.Sources.Count is 1 ? "back" : $"back-{at + 1}";
            string variable = servers.Sources.Count is 1 ? "SOURCE_PASSWORD" : $"SOURCE_{at + 1}_PASSWORD";
            (TableName From, TableName To)[] tables =
                [.. source.Tables.Moved.Select(name => (source.Tables.TargetOf(name)!.Value, name))];

            // Whole schemas, so that tables go back too which are created later.
            bool isWhole = servers.Sources.Count is 1 && tables.All(one => one.From.Table.Is(one.To.Table))
                && source.Tables.All.Count(name => tables.Any(one => one.To.Schema.Is(name.Schema))) == tables.Length
                && tables.GroupBy(one => one.From.Schema, StringComparer.Ordinal)
                    .All(same => same.DistinctBy(one => one.To.Schema, StringComparer.Ordinal).Count() is 1);
            tables = isWhole
                ? [.. tables.Select(one => (one.From with { Table = "" }, one.To with { Table = "" })).Distinct()]
                : tables;
            string[] routes =
                [.. tables.Where(one => one.From != one.To).Select((one, number) => $"r{number}: {Route(one)}")];
            string list = isWhole
                ? $"do-dbs: [{string.Join(", ", tables.Select(one => Pattern(one.From.Schema)))}]"
                : $"do-tables: [{string.Join(", ", tables.Select(one => Table(one.From)))}]";
            yield return ($"task-{suffix}.yaml", $$"""
                name: {{JsonText.Of($"{string.Concat(first.Task.EnumerateRunes().Take(24))}-{suffix}")}}
                task-mode: incremental
                case-sensitive: true
                meta-schema: {{JsonText.Of(first.MetaSchema)}}
                target-database: {{Login(primaryOf(source), variable)}}
                mysql-instances:
                  - source-id: {{JsonText.Of(id)}}
                    meta: { binlog-name: {{JsonText.Of(end.File)}}, binlog-pos: {{end.Offset}} }
                    block-allow-list: moved
                    route-rules: [{{string.Join(", ", routes.Select((_, number) => $"r{number}"))}}]
                block-allow-list:
                  moved: { {{list}} }
                routes: { {{string.Join(", ", routes)}} }

                """);
        }
    }

    private static string Login(DatabaseServer server, string variable) =>
        $"{{ host: {JsonText.Of(server.Host)}, port: {server.Port}, user: {JsonText.Of(server.User)}"
        + (server.Password is null ? "" : $", password-env: {variable}")
        + server.Security switch
        {
            null => " }",
            { Key: null } => ", security: { ssl-ca: ca.pem } }",
            _ => ", security: { ssl-ca: ca.pem, ssl-cert: client.pem, ssl-key: client-key.pem } }",
        };

    private static string Table(TableName name) =>
        $"{{ db-name: {Pattern(name.Schema)}, tbl-name: {Pattern(name.Table)} }}";

    private static string Route((TableName From, TableName To) move) =>
        $"{{ schema-pattern: {Pattern(move.From.Schema)}, target-schema: {JsonText.Of(move.To.Schema)}"
        + (move.From.Table is ""
            ? " }"
            : $", table-pattern: {Pattern(move.From.Table)}, target-table: {JsonText.Of(move.To.Table)} }}");

    private static string Pattern(string name) =>
        JsonText.Of(name.AsSpan().ContainsAny("*?[~\\") ? $"~^{Regex.Escape(name)}$" : name);
}

using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Describes the tasks that replicate the target back to the former sources, one for each. Pure.</summary>
/// <remarks>The configurations are parsed from the text of the files, so the cutover checks and starts the same task
/// that an operator would start later.</remarks>
/// <param name="servers">Of the task.</param>
/// <param name="start">The end of the target's binlog, before the first write of an application.</param>
/// <param name="primaryOf">The server that takes the writes of a source.</param>
internal sealed class RollbackFiles(
    TaskServers servers, BinlogPosition start, Func<ComparedSource, DatabaseServer> primaryOf)
{
    private const string SourceFileName = "source-back.yaml";

    /// <summary>The tables in the target's migrated schemas that are not this task's.</summary>
    public ImmutableArray<TableName> OtherTables { get; init; } = [];

    /// <summary>The objects of the task. Their schemas are included, so that a cutover back finds them.</summary>
    public ImmutableArray<MovedProgram> Programs { get; init; } = [];

    /// <summary>The files for an operator. They take their passwords from environment variables.</summary>
    public IEnumerable<(string Name, string Text)> Files => servers.Sources
        .Select(source => (FileNameOf(source), TaskText(source, primaryOf(source))))
        .Prepend((SourceFileName, SourceText(First.To.Server!)));

    /// <summary>The target as a source, with its secrets in plaintext.</summary>
    public SourceConfig Source
    {
        get
        {
            DatabaseServer login = First.To.Server!;
            SourceConfig parsed = ValueOf(SourceFile.Read(SourceText(WithoutSecrets(login)), SourceFileName));
            return parsed with { From = parsed.From with { Server = WithSecrets(login) } };
        }
    }

    private SubtaskConfig First => servers.Sources[0].Config;

    private string SourceId => $"{string.Concat(First.Task.EnumerateRunes().Take(12))}-target";

    /// <summary>The name of a task's rollback task. With several sources, a number follows.</summary>
    public static string NameOf(string task) => $"{string.Concat(task.EnumerateRunes().Take(24))}-back";

    /// <summary>The task that writes to a former source, with its secrets in plaintext.</summary>
    public TaskConfig TaskOf(ComparedSource source)
    {
        DatabaseServer login = primaryOf(source);
        TaskConfig parsed = ValueOf(TaskFile.Read(TaskText(source, WithoutSecrets(login)), FileNameOf(source)));
        return parsed with { TargetDatabase = parsed.TargetDatabase with { Server = WithSecrets(login) } };
    }

    private static T ValueOf<T>(Parsed<T> parsed)
        where T : class => parsed.Value ?? throw new RunnerException(parsed.Errors[0].Code, parsed.Errors[0].Message);

    private static DatabaseServer WithoutSecrets(DatabaseServer login) => new(login.Host, login.Port, login.User);

    private static DatabaseServer WithSecrets(DatabaseServer login) =>
        WithoutSecrets(login) with { Password = login.Password, Tls = login.Tls, Security = login.Security };

    private static string Login(DatabaseServer server, string variable) =>
        $"{{ host: {JsonText.Of(server.Host)}, port: {server.Port}, user: {JsonText.Of(server.User)}"
        + (server.Password is null ? "" : $", password-env: {variable}")
        + (server.TlsMode is "" ? "" : $", tls: {JsonText.Of(server.TlsMode)}")
        + server.Security switch
        {
            null or { Ca: "", Key: null } => " }",
            { Key: null } => ", security: { ssl-ca: ca.pem } }",
            { Ca: "" } => ", security: { ssl-cert: client.pem, ssl-key: client-key.pem } }",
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

    /// <summary>The position of a source among several, after a separator; empty for the only one.</summary>
    private string NumberOf(ComparedSource source, char separator) =>
        servers.Sources.Count is 1 ? "" : $"{separator}{servers.Sources.TakeWhile(one => one != source).Count() + 1}";

    private string FileNameOf(ComparedSource source) => $"task-back{NumberOf(source, '-')}.yaml";

    private string SourceText(DatabaseServer login) => $"""
        source-id: {JsonText.Of(SourceId)}
        from: {Login(login, "TARGET_PASSWORD")}

        """;

    private string TaskText(ComparedSource source, DatabaseServer login)
    {
        (TableName From, TableName To)[] moves =
            [.. source.Tables.Moved.Select(name => (source.Tables.TargetOf(name)!.Value, name))];
        string list = $"do-tables: [{string.Join(", ", moves.Select(move => Table(move.From)))}]";
        if (MovesWholeSchemas(source, moves))
        {
            // Then tables that are created later are replicated too.
            moves =
            [
                .. moves.Concat(Programs.Select(program => (From: program.Object.Name, To: program.Original)))
                    .Select(move => (From: move.From with { Table = "" }, To: move.To with { Table = "" }))
                    .DistinctBy(move => move.From),
            ];
            list = $"do-dbs: [{string.Join(", ", moves.Select(move => Pattern(move.From.Schema)))}]"
                + (OtherTables.IsEmpty ? "" : $", ignore-tables: [{string.Join(", ", OtherTables.Select(Table))}]");
        }

        string[] routes =
            [.. moves.Where(move => move.From != move.To).Select((move, number) => $"r{number}: {Route(move)}")];
        string name = NameOf(First.Task) + NumberOf(source, '-');
        return $$"""
            name: {{JsonText.Of(name)}}
            task-mode: incremental
            case-sensitive: true
            meta-schema: {{JsonText.Of(First.MetaSchema)}}
            target-database: {{Login(login, $"SOURCE{NumberOf(source, '_')}_PASSWORD")}}
            mysql-instances:
              - source-id: {{JsonText.Of(SourceId)}}
                meta: { binlog-name: {{JsonText.Of(start.File)}}, binlog-pos: {{start.Offset}} }
                block-allow-list: moved
                route-rules: [{{string.Join(", ", routes.Select((_, number) => $"r{number}"))}}]
            block-allow-list:
              moved: { {{list}} }
            routes: { {{string.Join(", ", routes)}} }

            """;
    }

    private bool MovesWholeSchemas(ComparedSource source, (TableName From, TableName To)[] moves)
    {
        HashSet<string> schemas = new(moves.Select(move => move.To.Schema), StringComparer.Ordinal);
        bool keepsNames = moves.All(move => move.From.Table.Is(move.To.Table));
        bool omitsTables = source.Tables.All.Count(name => schemas.Contains(name.Schema)) > moves.Length;
        bool mergesSchemas = moves.GroupBy(move => move.From.Schema, move => move.To.Schema, StringComparer.Ordinal)
            .Any(origins => origins.Distinct(StringComparer.Ordinal).Skip(1).Any());
        return servers.Sources.Count is 1 && keepsNames && !omitsTables && !mergesSchemas;
    }
}

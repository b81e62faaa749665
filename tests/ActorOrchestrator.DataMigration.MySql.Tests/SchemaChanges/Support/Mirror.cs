using System.Globalization;
using System.Text;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Sync;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges.Support;

/// <summary>Executes statements in the database <c>up</c>, and what a task makes of them in <c>down</c>.</summary>
internal sealed class Mirror(MySqlConnection source, MySqlConnection target) : IAsyncDisposable
{
    private const string TargetMode = "SET sql_mode = 'STRICT_ALL_TABLES'";

    private readonly SyncCore _core = NewCore();

    private SyncState _state = new(SyncUnit.Sync, LogPosition.Start);

    public static async Task<Mirror> OpenAsync(LocalServer server)
    {
        await server.ExecuteAsync(SchemaServer.Reset + "CREATE DATABASE copied");
        MySqlConnection source = await server.OpenAsync();
        MySqlConnection target = await server.OpenAsync();
        await QueryAsync(target, TargetMode);
        var mirror = new Mirror(source, target);
        Assert.Null(await mirror.RunAsync("create database up charset latin1"));
        await source.ChangeDatabaseAsync("up");
        return mirror;
    }

    /// <summary>What information_schema says of a table, and its rows.</summary>
    public static async Task<string[]> DescribeAsync(MySqlConnection on, string database, string table, bool rows)
    {
        string where = $"WHERE TABLE_SCHEMA = '{database}' AND TABLE_NAME = {Quoted.Text(table)}";
        string[] lines = await QueryAsync(on, $"""
            SELECT ORDINAL_POSITION, COLUMN_NAME, COLUMN_TYPE, IS_NULLABLE, COLUMN_DEFAULT, COLLATION_NAME,
                IF(COLUMN_DEFAULT IS NULL, TRIM(REPLACE(EXTRA, 'DEFAULT_GENERATED', '')), EXTRA),
                COLUMN_COMMENT, GENERATION_EXPRESSION {(TestServers.IsMariaDb ? "" : ", SRS_ID")}
                FROM information_schema.COLUMNS {where};
            SELECT INDEX_NAME, SEQ_IN_INDEX, COLUMN_NAME, NON_UNIQUE, COLLATION, SUB_PART, INDEX_TYPE, INDEX_COMMENT,
                {(TestServers.IsMariaDb ? "IGNORED" : "IS_VISIBLE, EXPRESSION")}
                FROM information_schema.STATISTICS {where};
            SELECT PARTITION_NAME, PARTITION_METHOD, PARTITION_EXPRESSION, PARTITION_DESCRIPTION
                FROM information_schema.PARTITIONS {where};
            SELECT TABLE_COLLATION, TABLE_COMMENT, ROW_FORMAT FROM information_schema.TABLES {where}
            """);
        string[] values =
            rows && lines is not [] ? await QueryAsync(on, $"SELECT * FROM {new TableName(database, table)}") : [];
        return [.. lines.Concat(values).Order(StringComparer.Ordinal)];
    }

    public bool Has(TableName table) => _state.Tables.ContainsKey(table);

    /// <summary>Runs a statement both ways, and compares the tables that it is about.</summary>
    /// <returns>Why the server refuses the statement itself; null if it takes it.</returns>
    public async Task<string?> RunAsync(string sql)
    {
        try
        {
            await QueryAsync(source, sql);
        }
        catch (MySqlException refused)
        {
            return $"{refused.Message}: {sql}";
        }

        if (sql.StartsWith("insert into ", StringComparison.Ordinal))
        {
            await QueryAsync(target, sql.Replace("into ", "into down.", StringComparison.Ordinal));
            return null;
        }

        var end = new LogPosition("log", _state.Cursor.Offset + 1);
        DdlSession session = await SessionAsync();
        SyncStep step = _core.Next(
            _state, new LogEvent.Ddl(_state.Cursor, end, 0, sql) { Schema = "up", Session = session });
        _state = step.State;
        foreach (DdlStep each in DdlStep.Of(step.Ddls))
        {
            await ExecuteAsync(each);
        }

        IEnumerable<string> tables = sql.StartsWith("set ", StringComparison.Ordinal) ? [] :
            new WrittenDdl(sql, "up", session, "latin1").Read().SelectMany(
                part => new[] { part.Table.Table, (part as RenameTable)?.To.Table ?? "" });
        foreach (string table in tables.Distinct().Where(table => table is not ""))
        {
            await CompareAsync(sql, table);
        }

        return null;
    }

    /// <summary>Makes a table again from what the server shows, as a full copy does, and compares.</summary>
    public async Task CopyAsync(string table)
    {
        await QueryAsync(target, "SET sql_mode = 'ANSI_QUOTES'");
        string? shown = await ShowAsync(new TableName("up", table));
        var copy = new TableName("copied", "t");
        await QueryAsync(target, $"{TargetMode}; DROP TABLE IF EXISTS {copy}");
        if (shown is not null)
        {
            await ExecuteAsync(Creation(copy, shown));
            Same(shown, await DescribeAsync(target, "up", table, false),
                await DescribeAsync(target, "copied", "t", false));
        }
    }

    /// <summary>The step that a subtask begins with, after a restart.</summary>
    public static DdlStep Creation(TableName table, string sql)
    {
        var state = new SyncState(SyncUnit.Load, LogPosition.Start);
        state = state with { Tables = state.Tables.Add(table, new(table, TableDefinition.Parse(sql).Schema)) };
        return DdlStep.Of(NewCore().CreationsOf(SyncNotes.Read(
            SyncNotes.Changes(null, state).ToImmutableSortedDictionary(note => note.Key, note => note.Value!))!))[0];
    }

    public async Task ExecuteAsync(DdlStep step)
    {
        if (step.Plan(await ShowAsync(step.Target), new(TestServers.IsMariaDb), hasRows: false) is { } sql)
        {
            Exception? refused = await Record.ExceptionAsync(() => QueryAsync(target, sql));
            Assert.True(refused is null, $"{sql}\n{refused?.Message}");
        }

        if (step.Kind is DdlKind.CreateTable)
        {
            // A second shard finds all that it needs.
            Assert.Null(step.Plan(await ShowAsync(step.Target), new(TestServers.IsMariaDb), hasRows: true));
        }
    }

    public async ValueTask DisposeAsync()
    {
        await source.DisposeAsync();
        await target.DisposeAsync();
    }

    private static SyncCore NewCore() => new(
        new SubtaskConfig("task", "s1") { To = new TargetDatabase("mysql"), Routes = [new("up", "", "down", "")] },
        ImmutableSortedDictionary<string, string>.Empty,
        []);

    private static void Same(string sql, string[] expected, string[] actual) => Assert.True(
        expected.SequenceEqual(actual),
        $"{sql.ReplaceLineEndings("")}\n- {string.Join("\n- ", expected.Except(actual))}"
        + $"\n+ {string.Join("\n+ ", actual.Except(expected))}");

    private static async Task<string[]> QueryAsync(MySqlConnection on, string sql)
    {
        await using var command = new MySqlCommand(sql, on) { CommandTimeout = 300 };
        await using MySqlDataReader reader = await command.ExecuteReaderAsync();
        List<string> lines = [];
        do
        {
            while (await reader.ReadAsync())
            {
                lines.Add(string.Join('|', Enumerable.Range(0, reader.FieldCount).Select(at => reader[at] switch
                {
                    DBNull => "null",
                    byte[] bytes => Encoding.Latin1.GetString(bytes),
                    DateTime time => time.ToString("O", CultureInfo.InvariantCulture),
                    var value => Convert.ToString(value, CultureInfo.InvariantCulture),
                })));
            }
        }
        while (await reader.NextResultAsync());
        return [.. lines];
    }

    private async Task CompareAsync(string sql, string table)
    {
        // What the source decodes rows with.
        static string[] Layout(TableSchema? schema) =>
            [.. schema?.Columns.Select((one, at) => $"{at} {one.Name} {one.Type} {one.Type.Charset.Name}") ?? []];

        Same(sql, await DescribeAsync(target, "up", table, true), await DescribeAsync(target, "down", table, true));
        var name = new TableName("up", table);
        Same($"Tracked after {sql}", Layout(await ShowAsync(name) is { } shown ? TableSchema.Parse(shown) : null),
            Layout(_state.Tables.GetValueOrDefault(name)?.Schema));
    }

    private async Task<string?> ShowAsync(TableName table)
    {
        try
        {
            return table.Table is ""
                ? null
                : (await QueryAsync(target, $"SHOW CREATE TABLE {table}"))[0][(table.Table.Length + 1)..];
        }
        catch (MySqlException missing) when (missing.ErrorCode is MySqlErrorCode.NoSuchTable)
        {
            return null;
        }
    }

    private async Task<DdlSession> SessionAsync()
    {
        string modes = (await QueryAsync(source, "SELECT @@sql_mode"))[0];
        return new DdlSession
        {
            SqlMode = (ulong)modes.Split(',').Sum(mode => mode switch
            {
                "REAL_AS_FLOAT" => 1,
                "ANSI_QUOTES" => 4,
                "NO_BACKSLASH_ESCAPES" => 1 << 20,
                _ => 0,
            }),
            Utf8Collation = TestServers.IsMariaDb ? "utf8mb4_general_ci" : "utf8mb4_0900_ai_ci",
        };
    }
}

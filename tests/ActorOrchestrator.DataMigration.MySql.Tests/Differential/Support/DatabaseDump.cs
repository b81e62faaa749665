using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Differential;

/// <summary>The keys and rows of a database as its server reports them, without any parser of the product.</summary>
internal static class DatabaseDump
{
    private const string Indexes = """
        SELECT TABLE_NAME, INDEX_NAME, NON_UNIQUE, SEQ_IN_INDEX, COLUMN_NAME, SUB_PART, COLLATION <=> 'D'
        FROM information_schema.STATISTICS WHERE TABLE_SCHEMA = DATABASE()
        """;

    private const string Actions = """
        SELECT TABLE_NAME, CONSTRAINT_NAME, REPLACE(CONCAT(DELETE_RULE, '/', UPDATE_RULE), 'NO ACTION', 'RESTRICT')
        FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = DATABASE()
        """;

    private const string References = """
        SELECT TABLE_NAME, CONSTRAINT_NAME, LOWER(COLUMN_NAME), REFERENCED_TABLE_NAME, REFERENCED_COLUMN_NAME
        FROM information_schema.KEY_COLUMN_USAGE WHERE TABLE_SCHEMA = DATABASE() AND REFERENCED_TABLE_NAME IS NOT NULL
        """;

    private const string Columns = """
        SELECT TABLE_NAME, COLUMN_NAME, DATA_TYPE FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE()
        ORDER BY ORDINAL_POSITION
        """;

    /// <summary>Catches up, and compares both servers.</summary>
    public static async Task AssertMirroredAsync(this Subtask subtask)
    {
        await subtask.CatchUpAsync();
        List<string> source = await ReadAsync(subtask.Upstream, subtask.Name);
        List<string> target = await ReadAsync(subtask.Target, subtask.Name);
        Assert.NotEmpty(source);
        Assert.True(source.SequenceEqual(target), string.Join('\n',
        [
            $"The source has {source.Count} lines, and the target {target.Count}.", .. subtask.Status.Warnings,
            .. source.Except(target).Take(6).Select(line => $"- {line}"),
            .. target.Except(source).Take(6).Select(line => $"+ {line}"),
        ]));
    }

    private static async Task<List<string>> ReadAsync(LocalServer server, string database)
    {
        await using MySqlConnection connection = await server.OpenAsync();
        await connection.RunAsync($"USE {database}; SET time_zone = '+00:00'", default);
        IEnumerable<string> rows =
            from column in await connection.RunAsync(Columns, default)
            let value = column[2] is "float" or "double" ? $"`{column[1]}` + 0e0" : $"`{column[1]}`"
            group $"IFNULL(HEX(CAST({value} AS BINARY)), 'null')" by column[0] into table
            select $"SELECT '~ {table.Key}', {string.Join(',', table)} FROM `{table.Key}`";
        List<string> lines = [];
        foreach (string query in rows.Concat([Indexes, Actions, References]))
        {
            lines.AddRange((await connection.RunAsync(query, default)).Select(row => string.Join(' ', row)));
        }

        lines.Sort(StringComparer.Ordinal);
        return lines;
    }
}

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>Statements whose TIMESTAMP columns say nothing of NULL and defaults.</summary>
internal static class Timestamps
{
    public const string Create = "CREATE TABLE a (id INT PRIMARY KEY); INSERT INTO a VALUES (1);"
        + "CREATE TABLE b (id INT PRIMARY KEY, x DATETIME, y TIMESTAMP NULL); INSERT INTO b VALUES (1, NULL, NULL)";

    // MySQL lists a literal default in the zone in which it was written, and one that a generated column never uses.
    private const string Columns = "SELECT TABLE_NAME, COLUMN_NAME, IS_NULLABLE, LEFT(UPPER(REPLACE(NULLIF("
        + "COLUMN_DEFAULT, 'NULL'), '''', '')), 17), EXTRA LIKE '%on update%' FROM information_schema.COLUMNS "
        + "WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME IN ('a', 'b', 'c') "
        + "AND COLUMN_NAME NOT IN ('r', 'g') ORDER BY 1, ORDINAL_POSITION";

    /// <param name="subtask">With the tables of <see cref="Create"/>.</param>
    /// <param name="setting">Turns <c>explicit_defaults_for_timestamp</c> off, unless the server has it so.</param>
    public static async Task MoveAsync(Subtask subtask, string setting)
    {
        await subtask.CatchUpAsync();
        await subtask.WriteAsync($"""
            SET sql_mode = ''{setting};
            ALTER TABLE a ADD one TIMESTAMP(3), ADD two TIMESTAMP, ADD n TIMESTAMP NULL;
            ALTER TABLE a ADD three TIMESTAMP, ADD updated TIMESTAMP ON UPDATE NOW();
            ALTER TABLE a ADD four TIMESTAMP, ADD front TIMESTAMP AFTER id;
            ALTER TABLE a DROP front, CHANGE two other TIMESTAMP FIRST;
            ALTER TABLE b MODIFY y TIMESTAMP;
            ALTER TABLE b MODIFY x TIMESTAMP;
            CREATE TABLE c (id INT PRIMARY KEY, p TIMESTAMP, q TIMESTAMP, r TIMESTAMP DEFAULT '2020-01-01',
                g TIMESTAMP AS (r));
            INSERT INTO c (id) VALUES (1)
            """);
        await subtask.AssertEqualAsync("SELECT CONCAT_WS(',', one, other, n, three, updated, four, 'b', x, y, "
            + "'c', p, q, r, g) FROM a, b, c");
        await subtask.AssertEqualAsync(Columns);
    }
}

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>A table without a key whose documents hold what JSON's text does not tell, or MySQL's parser loses.
/// </summary>
internal static class Documents
{
    public static string Create => $"CREATE TABLE docs (id INT, j JSON); {Insert(1)}";

    public static async Task MoveAsync(Subtask subtask)
    {
        string[] paths = ["price", "\"a.b\"", "day", "bytes", "at[0]", "at[1]", "at[2]"];
        IEnumerable<string> types = paths.Select(path => $"JSON_TYPE(JSON_EXTRACT(j, '$.{path}'))");
        string select = $"SELECT id, j, {string.Join(", ", types)} FROM docs ORDER BY id";

        await subtask.AssertEqualAsync(select);
        await subtask.WriteAsync($"{Insert(4)}; UPDATE docs SET id = id + 10; DELETE FROM docs WHERE id = 13");
        await subtask.AssertEqualAsync(select);
    }

    private static string Insert(int id)
    {
        string reals = string.Join(", ", Enumerable.Range(1, 60).Select(n => $"RAND({n}) * 1e{(n % 6 * 7) - 14}"));
        return $"""
            INSERT INTO docs VALUES ({id}, JSON_OBJECT('price', 19.90, 'coins', -1234.123456789012345678, '', TRUE,
                'big', 123456789012345678901234567890, 'a.b', '2024-01-02', 'day', DATE'2024-01-02',
                /*!80000 'bytes', x'cafe', */
                'at', JSON_ARRAY('10:00:00.000000', TIME'-30:00:00.5', TIMESTAMP'2024-01-02 03:04:05', NULL, 'ü\\'))),
                ({id + 1}, JSON_ARRAY({reals}, 1e0, 0.0, 1e15, 1e-16, 1.7976931348623157e308, 1 / 3)),
                ({id + 2}, JSON_EXTRACT(JSON_ARRAY(1.10), '$[0]'))
            """;
    }
}

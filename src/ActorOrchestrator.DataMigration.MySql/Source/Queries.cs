using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Queries with small results.</summary>
internal static class Queries
{
    /// <summary>Runs statements, and gives the rows of the first as texts; NULL is empty.</summary>
    public static async Task<List<string[]>> RunAsync(
        this MySqlConnection connection, string sql, CancellationToken stop) =>
        (await connection.ResultsAsync(sql, stop).ToListAsync(stop).ConfigureAwait(false))[0];

    /// <summary>The rows of each result, up to the first statement that fails.</summary>
    public static async IAsyncEnumerable<List<string[]>> ResultsAsync(
        this MySqlConnection connection, string sql, [EnumeratorCancellation] CancellationToken stop)
    {
        using var command = new MySqlCommand(sql, connection) { CommandTimeout = SourceLimits.QuerySeconds };
        using MySqlDataReader reader = await command.ExecuteReaderAsync(stop).ConfigureAwait(false);
        do
        {
            List<string[]> rows = [];
            while (await reader.ReadAsync(stop).ConfigureAwait(false))
            {
                rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(at => Text(reader.GetValue(at)))]);
            }

            yield return rows;
        }
        while (await reader.NextResultAsync(stop).ConfigureAwait(false));
    }

    /// <returns>Null if the account lacks the privilege.</returns>
    public static async Task<List<string[]>?> RunIfAllowedAsync(
        this MySqlConnection connection, string sql, CancellationToken stop)
    {
        try
        {
            return await connection.RunAsync(sql, stop).ConfigureAwait(false);
        }
        catch (MySqlException refusal) when (SourceFailures.IsDenied(refusal))
        {
            return null;
        }
    }

    /// <summary>Each row by the names of its columns.</summary>
    /// <returns>Null if the account lacks the privilege.</returns>
    public static async Task<List<Dictionary<string, string>>?> RecordsIfAllowedAsync(
        this MySqlConnection connection, string sql, CancellationToken stop)
    {
        try
        {
            using var command = new MySqlCommand(sql, connection) { CommandTimeout = SourceLimits.QuerySeconds };
            using MySqlDataReader reader = await command.ExecuteReaderAsync(stop).ConfigureAwait(false);
            List<Dictionary<string, string>> rows = [];
            while (await reader.ReadAsync(stop).ConfigureAwait(false))
            {
                rows.Add(Enumerable.Range(0, reader.FieldCount)
                    .ToDictionary(reader.GetName, at => Text(reader.GetValue(at)), StringComparer.OrdinalIgnoreCase));
            }

            return rows;
        }
        catch (MySqlException refusal) when (SourceFailures.IsDenied(refusal))
        {
            return null;
        }
    }

    /// <summary>A text in SQL, for the sql_mode of a source's sessions.</summary>
    public static string Literal(string text) =>
        $"'{text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("'", "''", StringComparison.Ordinal)}'";

    /// <summary>The condition for one table in information_schema.</summary>
    public static string About(TableName table) =>
        $"TABLE_SCHEMA = {Literal(table.Schema)} AND TABLE_NAME = {Literal(table.Table)}";

    public static long Number(string text) => text is "" ? 0 : long.Parse(text, CultureInfo.InvariantCulture);

    private static string Text(object value) => value is byte[] bytes
        ? Encoding.UTF8.GetString(bytes)
        : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";
}

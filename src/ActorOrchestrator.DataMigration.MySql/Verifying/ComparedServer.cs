using System.Globalization;
using System.Text;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>A connection to a source or the target of a comparison. One call at a time; each failure is a
/// <see cref="RunnerException"/> that names the server.</summary>
internal sealed class ComparedServer(string name, MySqlConnection connection) : IAsyncDisposable
{
    public const string FailureCode = "AO-CHK-4840";

    public const string Mode = "'ALLOW_INVALID_DATES,NO_AUTO_VALUE_ON_ZERO'";

    // A server's own defaults could cut a result short, or pad values.
    private const string Session = $"SET SESSION sql_mode = {Mode}, sql_quote_show_create = 1, "
        + "sql_safe_updates = 0, sql_auto_is_null = 0, autocommit = 1, wait_timeout = 604800";

    /// <summary>Such as <c>source east</c>.</summary>
    public string Name => name;

    public ServerTraits Traits { get; private set; } = new(new ServerProfile([]));

    public ServerProfile Profile => Traits.Profile;

    /// <summary>How it prints one document; empty without a JSON type. MySQL sorts keys by length, and TiDB by bytes.
    /// MySQL 5.7 prints 1.0 as 1.</summary>
    public string JsonSample { get; private set; } = "";

    /// <summary>MySQL has no SHA1 from 9.6 on, nor in FIPS mode.</summary>
    public bool HasSha1 { get; private set; }

    public static async Task<ComparedServer> OpenAsync(string name, DatabaseServer login, CancellationToken stop)
    {
        ComparedServer? server = null;
        try
        {
            server = new ComparedServer(name, await Connections.OpenAsync(login, stop).ConfigureAwait(false));
            await server.PrepareAsync(stop).ConfigureAwait(false);
            return Interlocked.Exchange(ref server, null);
        }
        catch (MySqlException failure)
        {
            throw new RunnerException(FailureCode, Connections.Explain(login, failure), cause: failure);
        }
        catch (BinlogException failure)
        {
            throw new RunnerException(FailureCode, $"For {name}: {failure.Detail}", cause: failure);
        }
        finally
        {
            if (server is not null)
            {
                await server.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    /// <summary>Whether the server has refused a statement, and goes on with others.</summary>
    public static bool IsRefusal(RunnerException failure) => failure.InnerException is MySqlException answer
        && (ServerErrors.IsRefusal(answer) || ServerErrors.Classify(answer) is Target.Trouble.Denied);

    /// <summary>Whether a DDL has changed a table since it was described.</summary>
    public static bool IsOutdated(RunnerException failure) => failure.InnerException is MySqlException
    {
        ErrorCode: MySqlErrorCode.BadFieldError or MySqlErrorCode.NoSuchTable or MySqlErrorCode.UnknownDatabase
            or MySqlErrorCode.TableDefinitionChanged,
    };

    public static string TextOf(object value) => value is byte[] bytes
        ? Encoding.UTF8.GetString(bytes)
        : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";

    /// <summary>The rows of all results.</summary>
    /// <param name="sql">One or more statements.</param>
    /// <param name="stop">Cancels them.</param>
    /// <param name="columns">Gets the names of the first result's columns.</param>
    public async Task<List<object[]>> ReadAsync(string sql, CancellationToken stop, List<string>? columns = null)
    {
        try
        {
            using var command = new MySqlCommand(sql, connection);
            using MySqlDataReader reader = await command.ExecuteReaderAsync(stop).ConfigureAwait(false);
            columns?.AddRange(Enumerable.Range(0, reader.FieldCount).Select(reader.GetName));
            List<object[]> rows = [];
            do
            {
                while (await reader.ReadAsync(stop).ConfigureAwait(false))
                {
                    rows.Add(new object[reader.FieldCount]);
                    reader.GetValues(rows[^1]);
                }
            }
            while (await reader.NextResultAsync(stop).ConfigureAwait(false));

            return rows;
        }
        catch (MySqlException failure)
        {
            stop.ThrowIfCancellationRequested();
            throw new RunnerException(
                FailureCode, $"The {name} answers: {ServerErrors.Quote(failure.Message)}.", cause: failure);
        }
    }

    /// <summary>The same as texts; NULL is empty.</summary>
    public async Task<List<string[]>> QueryAsync(string sql, CancellationToken stop) =>
        (await ReadAsync(sql, stop).ConfigureAwait(false)).ConvertAll(row => Array.ConvertAll(row, TextOf));

    /// <returns>Null if the server refuses it.</returns>
    public async Task<List<string[]>?> TryQueryAsync(string sql, CancellationToken stop)
    {
        try
        {
            return await QueryAsync(sql, stop).ConfigureAwait(false);
        }
        catch (RunnerException refused) when (IsRefusal(refused))
        {
            return null;
        }
    }

    /// <summary>Each row by the names of its columns.</summary>
    /// <returns>Null if the server refuses it.</returns>
    public async Task<List<Dictionary<string, string>>?> TryRecordsAsync(string sql, CancellationToken stop)
    {
        List<string> columns = [];
        try
        {
            return (await ReadAsync(sql, stop, columns).ConfigureAwait(false)).ConvertAll(
                row => columns.Zip(row.Select(TextOf)).ToDictionary(StringComparer.OrdinalIgnoreCase));
        }
        catch (RunnerException refused) when (IsRefusal(refused))
        {
            return null;
        }
    }

    /// <summary>Where its binlog ends now.</summary>
    public async Task<BinlogCheckpoint> LogEndAsync(CancellationToken stop)
    {
        try
        {
            return await Profile.EndAsync(QueryAsync, stop).ConfigureAwait(false);
        }
        catch (BinlogException failure)
        {
            throw new RunnerException(
                FailureCode, $"The binlog position of the {name} cannot be read: {failure.Detail}", cause: failure);
        }
    }

    public async Task<Grants> GrantsAsync(CancellationToken stop) =>
        new((await QueryAsync("SHOW GRANTS", stop).ConfigureAwait(false)).Select(row => row[0]));

    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private async Task PrepareAsync(CancellationToken stop)
    {
        const string Isolation = "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED";
        const string Sample = """SELECT CAST('{"b":1.0,"aa":1e20}' AS JSON)""";
        Traits = new ServerTraits(await ServerProfile.ReadAsync(QueryAsync, stop).ConfigureAwait(false));
        await QueryAsync($"{Session}{Traits.ReadSettings};{Isolation}", stop).ConfigureAwait(false);
        HasSha1 = await TryQueryAsync("SELECT SHA1('')", stop).ConfigureAwait(false) is [[['d', 'a', ..]]];
        if (Traits.HasJsonType && await TryQueryAsync(Sample, stop).ConfigureAwait(false) is [[var printed]])
        {
            JsonSample = printed;
        }
    }
}

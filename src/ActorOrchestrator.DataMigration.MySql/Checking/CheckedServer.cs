using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Sources;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>A connection to a server that is checked, with its variables and the account's grants.</summary>
internal sealed class CheckedServer
{
    private const uint QuerySeconds = 60;

    private readonly MySqlConnection _connection;
    private string _account = "";

    private CheckedServer(string name, MySqlConnection connection) => (Name, _connection) = (name, connection);

    /// <summary>Such as <c>Source east</c>.</summary>
    public string Name { get; }

    public Grants Grants { get; private set; } = new([]);

    public ServerProfile Profile { get; private set; } = new([]);

    public ServerTraits Traits => new(Profile);

    public bool IsOpen => _connection.State is System.Data.ConnectionState.Open;

    public MySqlConnection Connection => _connection;

    public bool IsMariaDb => Profile.IsMariaDb;

    /// <summary>A global variable; empty if the server lacks it.</summary>
    public string this[string variable] => Profile[variable];

    /// <summary>Connects and runs checks. A failure of the server is a finding.</summary>
    public static Task VisitAsync(
        string name, DatabaseServer login, CheckReport report, Func<CheckedServer, Task> check,
        CancellationToken stop) =>
        RevisitAsync(
            name, login, report,
            async server =>
            {
                await server.CheckAsync(login, report, stop).ConfigureAwait(false);
                await check(server).ConfigureAwait(false);
            },
            stop);

    /// <summary>The same without the checks that every server gets, whose findings would be repeated.</summary>
    public static async Task RevisitAsync(
        string name, DatabaseServer login, CheckReport report, Func<CheckedServer, Task> check, CancellationToken stop)
    {
        MySqlConnection? connection = null;
        try
        {
            connection = await Connections
                .OpenAsync(login, options => options.DefaultCommandTimeout = QuerySeconds, stop).ConfigureAwait(false);
            await using (connection.ConfigureAwait(false))
            {
                var server = new CheckedServer(name, connection);
                await server.ReadAsync(stop).ConfigureAwait(false);
                await check(server).ConfigureAwait(false);
            }
        }
        catch (BinlogException failure) when (connection is null)
        {
            report.Error("AO-CHK-4801", "", $"{name}: {failure.Detail}");
        }
        catch (TimeoutException late)
        {
            report.Error("AO-CHK-4801", "", $"{name} could not be checked: {late.Message}. Try again.");
        }
        catch (MySqlException failure)
        {
            stop.ThrowIfCancellationRequested();
            report.Error("AO-CHK-4801", "", connection is null
                ? $"{name}: {Connections.Explain(login, failure)}"
                : $"{name} could not be checked: {failure.Message.TrimEnd('.')}. Remove the cause, and check again.");
        }
    }

    public string Grant(string privileges, string schema = "") =>
        $"GRANT {privileges} ON {(schema is "" ? "*" : Quoted.Write(schema))}.* TO {_account};";

    /// <summary>Rows as texts; NULL is empty.</summary>
    public async Task<List<string[]>> QueryAsync(string sql, CancellationToken stop)
    {
        using var command = new MySqlCommand(sql, _connection);
        MySqlDataReader reader = await command.ExecuteReaderAsync(stop).ConfigureAwait(false);
        await using (reader.ConfigureAwait(false))
        {
            var rows = new List<string[]>();
            while (await reader.ReadAsync(stop).ConfigureAwait(false))
            {
                rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(at => TextOf(reader.GetValue(at)))]);
            }

            return rows;
        }
    }

    /// <returns>Null if the table does not exist, or the account may not ask.</returns>
    public async Task<List<string[]>?> TryQueryAsync(string sql, CancellationToken stop)
    {
        try
        {
            return await QueryAsync(sql, stop).ConfigureAwait(false);
        }
        catch (MySqlException failure) when (failure.ErrorCode is MySqlErrorCode.NoSuchTable
            or MySqlErrorCode.UnknownDatabase or MySqlErrorCode.WrongTableName or MySqlErrorCode.TooLongIdentifier
            or MySqlErrorCode.TableAccessDenied or MySqlErrorCode.DatabaseAccessDenied
            or MySqlErrorCode.SpecifiedAccessDeniedError)
        {
            return null;
        }
    }

    /// <summary>A global status variable; empty if the server lacks it.</summary>
    public async Task<string> StatusAsync(string name, CancellationToken stop) =>
        await TryQueryAsync($"SHOW GLOBAL STATUS LIKE '{name}'", stop).ConfigureAwait(false) is [[_, var value]]
            ? value
            : "";

    private static string TextOf(object value) => value is byte[] bytes
        ? System.Text.Encoding.UTF8.GetString(bytes)
        : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";

    private async Task ReadAsync(CancellationToken stop)
    {
        await QueryAsync("SET sql_mode = '', sql_quote_show_create = 1", stop).ConfigureAwait(false);
        Profile = new ServerProfile(await QueryAsync("SHOW GLOBAL VARIABLES", stop).ConfigureAwait(false));
        _account = Grants.AccountOf((await QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false))[0][0]);
        Grants = new Grants((await QueryAsync("SHOW GRANTS", stop).ConfigureAwait(false)).Select(row => row[0]));
    }

    /// <summary>What sources and targets have in common.</summary>
    private async Task CheckAsync(DatabaseServer login, CheckReport report, CancellationToken stop)
    {
        // A subtask opens 16 for rows at most, and two more.
        const int Wanted = 18;
        if (!Profile.IsAtLeast(new Version(5, 7), new Version(10, 11)))
        {
            report.Add(
                "AO-CHK-4802", !Profile.IsAtLeast(new Version(5, 6), new Version(10, 1)), CheckItems.Version,
                $"{Name} runs {this["version"]}; the tested versions are MySQL 5.7 to 9 and MariaDB 10.11. Upgrade "
                + "it, or try the task on a copy first.");
        }

        string connected = await StatusAsync("Threads_connected", stop).ConfigureAwait(false);
        if (int.TryParse(connected, CultureInfo.InvariantCulture, out int used)
            && int.TryParse(this["max_connections"], CultureInfo.InvariantCulture, out int most)
            && most > 0 && most < used + Wanted)
        {
            report.Warn(
                "AO-CHK-4816", CheckItems.ConnectionCount,
                $"{Name} uses {used} of {most} connections, and a subtask may open {Wanted}. "
                + Traits.AdviseGlobal("max_connections", $"{most + Wanted}"));
        }
    }
}

using System.Globalization;
using System.Text;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.MySql;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>One connection to the target. One call at a time; failures are those of the driver.</summary>
internal sealed class TargetSession(MySqlConnection connection) : IAsyncDisposable
{
    /// <summary>Of a packet, for its command and for the check that follows a statement.</summary>
    private const int SpareBytes = 512;

    public ServerTraits Server { get; private set; } = new("", int.MaxValue);

    /// <summary>Whether the task asks for them. They are off until a transaction turns them on.</summary>
    public bool WantsForeignKeyChecks { get; private set; }

    public bool IsOpen => connection.State is System.Data.ConnectionState.Open;

    /// <exception cref="RunnerException">AO-TGT-4701 or 4702.</exception>
    public static async Task<TargetSession> OpenAsync(DatabaseServer server, CancellationToken stop)
    {
        TargetSession session;
        try
        {
            session = new TargetSession(await Connections.OpenAsync(server, stop).ConfigureAwait(false));
        }
        catch (MySqlException failure)
        {
            throw ServerErrors.OfLogin(server, failure);
        }
        catch (BinlogException failure)
        {
            throw ServerErrors.OfLogin(failure.Detail, failure);
        }

        try
        {
            const string Facts = "SELECT VERSION(),@@max_allowed_packet,@@foreign_key_checks+0 LIMIT 1";
            string[] facts = (await session.QueryAsync(Facts, stop).ConfigureAwait(false))[0];
            long packet = server.MaxAllowedPacket > 0 ? server.MaxAllowedPacket : long.MaxValue;
            session.Server = new ServerTraits(facts[0], Math.Min(packet, Number(facts[1])));
            bool isChosen = server.Session.Keys.Contains("foreign_key_checks", StringComparer.OrdinalIgnoreCase);
            session.WantsForeignKeyChecks = isChosen && facts[2] is "1";
            await session.ExecuteAsync(session.Server.SessionSql, stop).ConfigureAwait(false);
            return session;
        }
        catch
        {
            await session.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>A number that a query has answered; 0 for NULL.</summary>
    public static long Number(string text) => text is "" ? 0 : long.Parse(text, CultureInfo.InvariantCulture);

    /// <exception cref="RunnerException">AO-TGT-4712: the server would drop the connection.</exception>
    public MySqlCommand Command(string sql)
    {
        if ((sql.Length * 3L) + SpareBytes > Server.PacketBytes
            && Encoding.UTF8.GetByteCount(sql) + SpareBytes is var bytes && bytes > Server.PacketBytes)
        {
            throw new RunnerException(
                "AO-TGT-4712",
                $"A statement needs {bytes} bytes, but the target takes {Server.PacketBytes}. Type SET GLOBAL "
                + $"max_allowed_packet = {((bytes >> 20) + 1L) << 20} on the target, raise max-allowed-packet if the "
                + $"task's file has it, {ServerErrors.Resume}");
        }

        return new MySqlCommand(sql, connection) { CommandTimeout = TargetLimits.AnswerSeconds };
    }

    /// <returns>The rows that the statements have found.</returns>
    public async Task<int> ExecuteAsync(string sql, CancellationToken stop)
    {
        using MySqlCommand command = Command(sql);
        return await command.ExecuteNonQueryAsync(stop).ConfigureAwait(false);
    }

    /// <summary>Executes statements in as few packets as their size allows.</summary>
    public async Task ExecuteAsync(IEnumerable<string> statements, CancellationToken stop)
    {
        var packet = new StringBuilder();
        foreach (string statement in statements)
        {
            if (packet.Length > 0 && packet.Length + statement.Length > Server.StatementCharacters)
            {
                await ExecuteAsync(packet.ToString(), stop).ConfigureAwait(false);
                packet.Clear();
            }

            packet.Append(statement).Append(';');
        }

        if (packet.Length > 0)
        {
            await ExecuteAsync(packet.ToString(), stop).ConfigureAwait(false);
        }
    }

    /// <summary>The rows of all results, as texts; NULL is empty. For small answers.</summary>
    public async Task<List<string[]>> QueryAsync(string sql, CancellationToken stop)
    {
        using MySqlCommand command = Command(sql);
        MySqlDataReader reader = await command.ExecuteReaderAsync(stop).ConfigureAwait(false);
        await using (reader.ConfigureAwait(false))
        {
            List<string[]> rows = [];
            do
            {
                while (await reader.ReadAsync(stop).ConfigureAwait(false))
                {
                    rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(at => Text(reader.GetValue(at)))]);
                }
            }
            while (await reader.NextResultAsync(stop).ConfigureAwait(false));
            return rows;
        }
    }

    /// <summary>The first value of a query; 0 for NULL and for no row.</summary>
    public async Task<long> NumberAsync(string sql, CancellationToken stop) =>
        await QueryAsync(sql, stop).ConfigureAwait(false) is [[var first, ..], ..] ? Number(first) : 0;

    /// <summary>Closes the connection. The server rolls back what is open, and frees its locks.</summary>
    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private static string Text(object value) => value is byte[] bytes
        ? Encoding.UTF8.GetString(bytes)
        : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";
}

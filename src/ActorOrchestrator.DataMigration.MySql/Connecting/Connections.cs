using System.Globalization;
using System.Net.Sockets;
using System.Text;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Wire;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Connecting;

/// <summary>Opens SQL connections: unpooled, in utf8mb4 and UTC, without a time limit for commands.</summary>
internal static class Connections
{
    private const uint ConnectSeconds = 15;

    // Commands may take hours, so only TCP can notice a server that has vanished.
    private const uint KeepaliveSeconds = 15;

    private const MySqlErrorCode SecureTransportRequired = (MySqlErrorCode)3159;
    private const MySqlErrorCode AccessDeniedWithoutPassword = (MySqlErrorCode)1698;

    /// <exception cref="MySqlException">See <see cref="Explain(DatabaseServer, MySqlException)"/>.</exception>
    /// <exception cref="BinlogException">The server cannot be verified, or the login method or a certificate cannot be
    /// used; time does not heal that.</exception>
    public static Task<MySqlConnection> OpenAsync(DatabaseServer server, CancellationToken stop) =>
        OpenAsync(server, null, stop);

    /// <param name="server">With decrypted secrets.</param>
    /// <param name="adjust">Changes options of the driver.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="MySqlException">See <see cref="Explain(DatabaseServer, MySqlException)"/>.</exception>
    /// <exception cref="BinlogException">The server cannot be verified, or the login method or a certificate cannot be
    /// used; time does not heal that.</exception>
    public static async Task<MySqlConnection> OpenAsync(
        DatabaseServer server, Action<MySqlConnectionStringBuilder>? adjust, CancellationToken stop)
    {
        Ed25519Plugin.Register();
        BinlogTlsOptions? tls = TlsPolicy.For(server.Host, ReplicationOptions.TlsOf(server));
        TlsCertificates? certificates = tls is null ? null : TlsCertificates.Load(tls);
        MySqlConnectionStringBuilder options = OptionsOf(server, hasTls: tls is not null);
        adjust?.Invoke(options);
        var connection = new MySqlConnection(options.ConnectionString)
        {
            // A connection string can end up in a trace.
            ProvidePasswordCallback = _ => server.Password?.Reveal() ?? "",
        };
        try
        {
            if (certificates is not null)
            {
                UseTls(connection, certificates);
            }

            await connection.OpenAsync(stop).ConfigureAwait(false);
            using var command = new MySqlCommand(SessionOf(server, connection.ServerVersion), connection);
            command.CommandTimeout = (int)ConnectSeconds;
            await command.ExecuteNonQueryAsync(stop).ConfigureAwait(false);
            return connection;
        }
        catch (Exception failure)
        {
            await connection.DisposeAsync().ConfigureAwait(false);
            if (certificates?.RefusalOf(server.Host, TlsAdvice.ServerFile, failure) is { } refusal)
            {
                throw refusal;
            }

            if (LacksTls(failure))
            {
                throw TlsAdvice.ServerFile.NotOffered(failure);
            }

            if (LacksLoginMethod(failure))
            {
                throw new BinlogException(
                    BinlogErrorKind.LoginUnsupported,
                    $"Cannot connect to {server.Address} as '{server.User}': its login method cannot be used "
                    + $"({failure.Message.Trim('.', '\'')}). {Login.SupportedMethods}",
                    failure);
            }

            throw;
        }
    }

    /// <summary>Opens a connection for rows, whose values the driver would copy and convert (decision 0033).</summary>
    /// <exception cref="BinlogException">See <see cref="Explain(DatabaseServer, BinlogException)"/>.</exception>
    public static Task<FlightChannel> OpenForRowsAsync(DatabaseServer server, CancellationToken stop) =>
        Dialer.OpenAsync(
            ReplicationOptions.Of(server, serverId: 1) with { ConnectTimeout = TimeSpan.FromSeconds(ConnectSeconds) },
            async (channel, limit) =>
            {
                var opened = new FlightChannel(channel);
                List<Answer> answers = await opened
                    .QueryAsync("SET NAMES utf8mb4;SELECT VERSION() LIMIT 1", Timeout.InfiniteTimeSpan, limit)
                    .ConfigureAwait(false);
                await opened.QueryAsync(SessionOf(server, answers[1].Rows[0][0]), Timeout.InfiniteTimeSpan, limit)
                    .ConfigureAwait(false);
                return opened;
            },
            stop,
            isForFlights: true);

    /// <summary>Why a connection could not be opened, and what to do.</summary>
    public static string Explain(DatabaseServer server, MySqlException failure) =>
        Explain(server, failure.ErrorCode, failure.Message);

    /// <inheritdoc cref="Explain(DatabaseServer, MySqlException)"/>
    public static string Explain(DatabaseServer server, BinlogException failure)
    {
        if (failure.Kind is BinlogErrorKind.LoginUnsupported || failure.IsTlsRefusal)
        {
            return $"Cannot connect to {server.Address} as '{server.User}'. {failure.Detail}";
        }

        string said = failure.InnerException switch
        {
            SocketException refusal => refusal.Message,
            OperationCanceledException => $"no answer in {ConnectSeconds} seconds",
            _ => failure.ServerText ?? failure.Detail,
        };
        return Explain(server, (MySqlErrorCode)failure.ServerError, said);
    }

    private static string Explain(DatabaseServer server, MySqlErrorCode number, string said)
    {
        string advice = number switch
        {
            MySqlErrorCode.AccessDenied or AccessDeniedWithoutPassword => DmctlPassword.Resembles(server.Password)
                ? $"The password {DmctlPassword.Advice}"
                : "Check user and password in the file, and whether the account requires TLS.",
            MySqlErrorCode.HostNotPrivileged => "Create the account for this client's address.",
            SecureTransportRequired => "Write `tls: verify` beside host.",
            MySqlErrorCode.UnknownSystemVariable or MySqlErrorCode.WrongValueForVariable
                or MySqlErrorCode.WrongTypeForVariable =>
                "Correct the variables under session: in the file.",
            _ => $"Check host{(server.TlsMode is "" ? " and port" : ", port and the TLS settings")} in the file, and "
                + "that the server is running.",
        };
        return $"Cannot connect to {server.Address} as '{server.User}': {said.TrimEnd('.')}. {advice}";
    }

    // The driver has no number for a server that does not offer TLS.
    private static bool LacksTls(Exception failure) =>
        failure is MySqlException { ErrorCode: MySqlErrorCode.UnableToConnectToHost }
        && failure.Message.Contains("does not support SSL", StringComparison.Ordinal);

    private static bool LacksLoginMethod(Exception failure) => failure switch
    {
        NotSupportedException => true,

        // The driver has no number for a method that would send the password without TLS.
        MySqlException { ErrorCode: MySqlErrorCode.UnableToConnectToHost } =>
            failure.Message.Contains("mysql_clear_password", StringComparison.Ordinal),
        MySqlException refusal => Login.IsMethodRefused(refusal.Number),
        _ => false,
    };

    /// <summary>The driver's own options take only files.</summary>
    private static void UseTls(MySqlConnection connection, TlsCertificates certificates)
    {
        connection.RemoteCertificateValidationCallback = certificates.Accepts;
        if (certificates.Own is { } own)
        {
            connection.ProvideClientCertificatesCallback = sent =>
            {
                sent.Add(own);
                return ValueTask.CompletedTask;
            };
        }
    }

    private static MySqlConnectionStringBuilder OptionsOf(DatabaseServer server, bool hasTls) => new()
    {
        Server = server.Host,
        Port = (uint)server.Port,
        UserID = server.User,
        SslMode = hasTls ? MySqlSslMode.Required : MySqlSslMode.None,
        AllowPublicKeyRetrieval = !hasTls,
        Pooling = false,
        AutoEnlist = false,
        AllowUserVariables = true,
        UseAffectedRows = false,
        TreatTinyAsBoolean = false,
        GuidFormat = MySqlGuidFormat.None,
        DefaultCommandTimeout = 0,
        ConnectionTimeout = ConnectSeconds,
        Keepalive = KeepaliveSeconds,
        ApplicationName = "ActorOrchestrator",
    };

    private static string SessionOf(DatabaseServer server, string version)
    {
        bool isTiDb = ServerProfile.OfVersion(version).IsTiDb;
        IEnumerable<string> own =
            from variable in server.Session
            where !SessionVariables.IsReserved(variable.Key) && (isTiDb || !SessionVariables.IsTiDbs(variable.Key))
            select $"SESSION `{variable.Key.Replace("`", "``", StringComparison.Ordinal)}` = {Literal(variable.Value)}";
        const string Fixed =
            "SESSION time_zone = '+00:00', sql_select_limit = 18446744073709551615, sql_big_selects = 1";
        return $"SET {string.Join(", ", own.Append(Fixed))}";
    }

    // Hexadecimal text means the same in every sql_mode.
    private static string Literal(string value) =>
        bool.TryParse(value, out bool flag) ? (flag ? "1" : "0")
        : decimal.TryParse(
            value, NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture,
            out decimal number) ? number.ToString(CultureInfo.InvariantCulture)
        : $"_utf8mb4 X'{Convert.ToHexString(Encoding.UTF8.GetBytes(value))}'";
}

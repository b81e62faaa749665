using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using MySqlConnector;

namespace ActorOrchestrator.Cli.LocalServers;

/// <summary>A throwaway database server on loopback, with a row binlog and GTIDs. Disposing deletes its data.</summary>
internal sealed class LocalServer : IAsyncDisposable
{
    private const int PortAttemptsMax = 100;

    /// <summary>For a start or a stop; generous, because a loaded machine is not a broken one.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    // Its length is no multiple of four, so it is never taken for the Base64 that dmctl encrypt prints.
    private static readonly string SharedPassword = RandomNumberGenerator.GetHexString(25);

    private readonly ServerProgram _program;
    private readonly TimeProvider _time;
    private readonly string[] _flags;
    private GuardedProcess? _process;

    private LocalServer(ServerProgram program, TimeProvider time, string[] flags, int port) =>
        (_program, _time, _flags, Port) = (program, time, flags, port);

    public ServerKind Kind => _program.Kind;

    public string Host { get; } = "127.0.0.1";

    /// <summary>The TCP port, which is also the default <c>server_id</c>.</summary>
    public int Port { get; }

    /// <summary>A user with all privileges.</summary>
    public string User { get; } = "root";

    /// <summary>Random, and the same for all servers of this process.</summary>
    public string Password { get; } = SharedPassword;

    /// <summary>Holds the data folder, the socket and <c>server.log</c>; only its owner can open it.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("ao-db-").FullName;

    /// <summary>The tables, <c>binlog.index</c> and <c>binlog.000001</c> onwards.</summary>
    public string DataFolder => Path.Combine(Folder, "data");

    public string SocketPath => Path.Combine(Folder, "socket");

    /// <summary>Null after a stop or a kill.</summary>
    public int? ProcessId => _process?.Id;

    /// <summary>For MySqlConnector, by TCP and without a pool. It holds the password.</summary>
    public string ConnectionString => Login(Host, MySqlConnectionProtocol.Tcp);

    /// <summary>Starts an empty server and waits until it answers. The flags override the defaults.</summary>
    /// <exception cref="InvalidOperationException">It is not installed, or does not start.</exception>
    public static async Task<LocalServer> StartAsync(
        ServerKind kind, TimeProvider time, string[] flags, CancellationToken cancellation = default)
    {
        ServerProgram program = ServerProgram.Find(kind) ?? throw new InvalidOperationException(
            kind is ServerKind.MariaDb
                ? "MariaDB is not installed: run sudo apt-get install mariadb-server."
                : "MySQL is not installed: install micromamba, then run ./build.sh install.");
        return await StartAsync(program, time, flags, FreePort(), cancellation);
    }

    /// <summary>The same for a certain release, on a port that the caller has reserved.</summary>
    /// <exception cref="InvalidOperationException">It does not start.</exception>
    public static async Task<LocalServer> StartAsync(
        ServerProgram program, TimeProvider time, string[] flags, int port, CancellationToken cancellation = default)
    {
        var server = new LocalServer(program, time, flags, port);
        try
        {
            await server.CreateFilesAsync(cancellation);
            await server.RestartAsync([], cancellation);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Stops the server if it runs, and starts it on the same port and data with these flags added.</summary>
    public async Task RestartAsync(string[]? flags = null, CancellationToken cancellation = default)
    {
        await StopAsync(cancellation);
        string port = Port.ToString(CultureInfo.InvariantCulture);
        string[] gtids = Kind is ServerKind.MySql ? ["--gtid-mode=ON", "--enforce-gtid-consistency=ON"] : [];
        string[] zone = _program.SystemZone is { } name ? ["env", $"TZ={name}"] : [];
        _process = new GuardedProcess(Folder,
        [
            .. zone, _program.Executable, .. _program.Flags, $"--datadir={DataFolder}", $"--tmpdir={Folder}",
            $"--socket={SocketPath}", $"--pid-file={Folder}/pid", $"--init-file={Folder}/init.sql",
            $"--bind-address={Host}", $"--port={port}", $"--server-id={port}", "--log-bin=binlog",
            "--binlog-format=ROW", .. gtids, .. _flags, .. flags ?? [],
        ]);
        long started = _time.GetTimestamp();
        while (await ProbeAsync(cancellation) is { } refusal)
        {
            if (_process.Ended.IsCompleted || _time.GetElapsedTime(started) > Patience)
            {
                await KillAsync();
                string log = string.Join('\n', File.ReadLines(Path.Combine(Folder, "server.log")).TakeLast(20));
                throw new InvalidOperationException(
                    $"{_program.Executable} did not start:\n{log.Replace(Password, "***", StringComparison.Ordinal)}",
                    refusal);
            }

            await Task.Delay(Pause, _time, cancellation);
        }
    }

    /// <summary>Shuts the server down cleanly; the data stays.</summary>
    public async Task StopAsync(CancellationToken cancellation = default)
    {
        if (_process is { Ended.IsCompleted: false })
        {
            await ExecuteAsync("SHUTDOWN", cancellation);
            await _process.Ended.WaitAsync(Patience, _time, cancellation);
        }

        await KillAsync();
    }

    /// <summary>Ends the server as <c>kill -9</c> does; the data stays.</summary>
    public async Task KillAsync()
    {
        if (Interlocked.Exchange(ref _process, null) is { } process)
        {
            await process.DisposeAsync();
        }
    }

    /// <summary>Opens a session as root through the server's own socket, which no other server can hold.</summary>
    public async Task<MySqlConnection> OpenAsync(CancellationToken cancellation = default)
    {
        var connection = new MySqlConnection(Login(SocketPath, MySqlConnectionProtocol.UnixSocket));
        try
        {
            await connection.OpenAsync(cancellation);
            return connection;
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs statements, separated by semicolons, in a new session.</summary>
    public async Task ExecuteAsync(string sql, CancellationToken cancellation = default)
    {
        await using MySqlConnection connection = await OpenAsync(cancellation);
        await using var command = new MySqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync(cancellation);
    }

    /// <summary>The rows of a query as text: bytes in hexadecimal, NULL as null.</summary>
    public async Task<IReadOnlyList<string?[]>> QueryAsync(string sql, CancellationToken cancellation = default)
    {
        await using MySqlConnection connection = await OpenAsync(cancellation);
        await using var command = new MySqlCommand(sql, connection);
        await using MySqlDataReader reader = await command.ExecuteReaderAsync(cancellation);
        List<string?[]> rows = [];
        while (await reader.ReadAsync(cancellation))
        {
            rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(column => Text(reader.GetValue(column)))]);
        }

        return rows;
    }

    /// <summary>The first value of a query as text; null for NULL and for no row.</summary>
    public async Task<string?> ScalarAsync(string sql, CancellationToken cancellation = default) =>
        await QueryAsync(sql, cancellation) is [var row, ..] ? row[0] : null;

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        if (Directory.Exists(Folder))
        {
            Directory.Delete(Folder, recursive: true);
        }
    }

    private async Task CreateFilesAsync(CancellationToken cancellation)
    {
        using var deadline = new CancellationTokenSource(Patience, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellation, deadline.Token);
        await _program.CreateDataAsync(DataFolder, _flags, either.Token);
        string accounts = $"""
            SET sql_log_bin = 0;
            CREATE USER IF NOT EXISTS root@'{Host}';
            ALTER USER root@'{Host}' IDENTIFIED BY '{Password}';
            GRANT ALL ON *.* TO root@'{Host}' WITH GRANT OPTION;

            """;
        await File.WriteAllTextAsync(Path.Combine(Folder, "init.sql"), accounts, cancellation);
    }

    private async Task<MySqlException?> ProbeAsync(CancellationToken cancellation)
    {
        try
        {
            await ExecuteAsync("DO 1", cancellation);
            return null;
        }
        catch (MySqlException refusal) when (refusal.ErrorCode is not MySqlErrorCode.AccessDenied)
        {
            return refusal;
        }
    }

    private string Login(string server, MySqlConnectionProtocol protocol) => new MySqlConnectionStringBuilder
    {
        Server = server,
        ConnectionProtocol = protocol,
        Port = (uint)Port,
        UserID = User,
        Password = protocol is MySqlConnectionProtocol.Tcp ? Password : "", // The folder protects the socket.
        Pooling = false,
        SslMode = MySqlSslMode.None,
        AllowPublicKeyRetrieval = true,
        AllowUserVariables = true,
        TreatTinyAsBoolean = false,
        GuidFormat = MySqlGuidFormat.None,
        ConnectionTimeout = 60,
        DefaultCommandTimeout = 900,
    }.ConnectionString;

    private static string? Text(object value) => value switch
    {
        DBNull => null,
        byte[] bytes => Convert.ToHexString(bytes),
        DateTime time => time.ToString("yyyy-MM-dd HH:mm:ss.FFFFFF", CultureInfo.InvariantCulture),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture),
    };

    // Below the ports that the system hands to clients: one of them could take ours during a restart.
    private static int FreePort()
    {
        for (int attempt = 1; ; attempt++)
        {
            int port = RandomNumberGenerator.GetInt32(12_000, 32_000);
            using var listener = new TcpListener(IPAddress.Loopback, port);
            try
            {
                listener.Start();
                return port;
            }
            catch (SocketException) when (attempt < PortAttemptsMax)
            {
                // In use: try another.
            }
        }
    }
}

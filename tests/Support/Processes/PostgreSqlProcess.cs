using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace ActorOrchestrator.TestSupport;

/// <summary>A new PostgreSQL on a free loopback port. It keeps the defaults, so each commit is synced.</summary>
public sealed class PostgreSqlProcess : IDisposable
{
    private const string DebianVersions = "/usr/lib/postgresql";

    // The peer and its handler each have a pool of up to 100 connections.
    private const int MaxConnections = 300;

    private readonly string _programs = FindPrograms();
    private readonly DirectoryInfo _folder;
    private readonly int _port = FreePort();

    private PostgreSqlProcess(DirectoryInfo folder)
    {
        _folder = folder;
        AppDomain.CurrentDomain.ProcessExit += OnExit;
    }

    public string ConnectionString => $"Host=127.0.0.1;Port={_port};Username=postgres;Max Auto Prepare=50";

    private string Folder => _folder.FullName;

    /// <param name="folder">Empty. It is deleted with the server.</param>
    /// <exception cref="InvalidOperationException">PostgreSQL is not installed, or does not start.</exception>
    public static async Task<PostgreSqlProcess> StartAsync(DirectoryInfo folder)
    {
        var server = new PostgreSqlProcess(folder);
        try
        {
            await server.LaunchAsync();
            return server;
        }
        catch
        {
            server.Dispose();
            throw;
        }
    }

    public void Dispose()
    {
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        if (File.Exists(Path.Combine(Folder, "data", "postmaster.pid")))
        {
            string[] stop = Command("pg_ctl", "stop", "--silent", "--mode", "immediate");
            using Process process = Process.Start(
                new ProcessStartInfo(stop[0], stop[1..]) { WorkingDirectory = Folder, UseShellExecute = false })!;
            process.WaitForExit();
        }

        _folder.Delete(recursive: true);
    }

    private static string FindPrograms()
    {
        IEnumerable<string> folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        if (Directory.Exists(DebianVersions))
        {
            folders = folders.Concat(Directory.GetDirectories(DebianVersions).Select(version => $"{version}/bin"));
        }

        return folders.FirstOrDefault(folder => File.Exists(Path.Combine(folder, "initdb")))
            ?? throw new InvalidOperationException(
                "PostgreSQL is missing. Install Debian's package postgresql, or put initdb and pg_ctl on the PATH.");
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private async Task LaunchAsync()
    {
        if (Environment.IsPrivilegedProcess)
        {
            await BuildTools.RunAsync(Folder, "chown", "postgres", Folder);
        }

        await BuildTools.RunAsync(Folder, Command("initdb", "--username", "postgres", "--auth", "trust"));
        string settings = $"-h 127.0.0.1 -p {_port} -N {MaxConnections} -k ''";
        await BuildTools.RunAsync(Folder, Command("pg_ctl", "start", "--log", "log", "--options", settings));
    }

    // PostgreSQL refuses to run as root.
    private string[] Command(string program, params string[] arguments)
    {
        string[] command = [Path.Combine(_programs, program), "--pgdata", "data", .. arguments];
        return Environment.IsPrivilegedProcess
            ? ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", .. command]
            : command;
    }

    private void OnExit(object? sender, EventArgs arguments) => Dispose();
}

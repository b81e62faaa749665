using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.Cli.LocalServers;

/// <summary>Which database server.</summary>
internal enum ServerKind
{
    MariaDb,
    MySql,
}

/// <summary>A database server that is installed on this machine.</summary>
/// <param name="Kind">Which.</param>
/// <param name="Executable">Its path.</param>
/// <param name="Release">Of a MySQL other than 8.4, such as <c>5.7</c>; else null.</param>
internal sealed record ServerProgram(ServerKind Kind, string Executable, string? Release = null)
{
    private static readonly string Cache = Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache", "actororchestrator");

    /// <summary>The <c>TZ</c> that it runs with; null for that of this process.</summary>
    public string? SystemZone { get; init; }

    /// <summary>Small and quick: commits survive a kill of the process, but not a power cut.</summary>
    public ImmutableArray<string> Flags =>
    [
        "--no-defaults", "--skip-name-resolve", "--innodb-buffer-pool-size=64M", "--innodb-use-native-aio=0",
        "--innodb-flush-log-at-trx-commit=2", "--innodb-flush-method=nosync", "--innodb-doublewrite=0",
        "--sync-binlog=0", "--performance-schema=OFF", "--max-allowed-packet=64M", "--character-set-server=utf8mb4",
        .. Environment.IsPrivilegedProcess ? ["--user=root"] : Array.Empty<string>(),
        .. OwnFlags,
    ];

    private string[] OwnFlags => (Kind, Release) switch
    {
        (ServerKind.MariaDb, _) => ["--innodb-log-file-size=32M", "--debug-no-sync", "--key-buffer-size=1M"],

        // With cached threads, its shutdown may wait forever for a client that connected at that moment.
        (_, "5.7") => ["--innodb-log-file-size=8M", "--thread-cache-size=0"],
        (_, "8.0.20") => ["--innodb-log-file-size=8M", "--mysqlx=OFF"],
        _ =>
        [
            "--innodb-redo-log-capacity=32M", "--mysqlx=OFF", "--innodb-log-writer-threads=OFF",
            "--innodb-log-buffer-size=8M", "--innodb-buffer-pool-load-at-startup=OFF", "--innodb-spin-wait-delay=0",
        ],
    };

    /// <summary>The installed program, or null. Servers are started by <c>sh</c>, so Windows has none.</summary>
    public static ServerProgram? Find(ServerKind kind, string? release = null)
    {
        // Not mysqld of the PATH: that is often MariaDB under its former name.
        string? path = kind is ServerKind.MariaDb
            ? OnPath("mariadbd")
            : Path.Combine(Cache, release is null ? "mysql" : $"mysql-{release}", "bin", "mysqld");
        return File.Exists(path) && !OperatingSystem.IsWindows() ? new ServerProgram(kind, path, release) : null;
    }

    /// <summary>Fills a data folder from a template, which is initialized once for each version.</summary>
    public async Task CreateDataAsync(string data, IEnumerable<string> flags, CancellationToken cancellation)
    {
        // These two cannot be changed after the initialization.
        string[] all = [.. Flags, .. flags.Where(flag =>
            flag.Split('=')[0].Replace('_', '-') is "--lower-case-table-names" or "--innodb-page-size")];
        string version = string.Join(' ', [Executable, File.GetLastWriteTimeUtc(Executable).ToString("O"), .. all]);
        string template = Path.Combine(
            Cache, "templates", Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(version)))[..16]);
        if (!Directory.Exists(template))
        {
            await CreateTemplateAsync(template, all, cancellation);
        }

        Copy(new DirectoryInfo(template), data);
    }

    private async Task CreateTemplateAsync(string template, string[] flags, CancellationToken cancellation)
    {
        string work = Directory.CreateDirectory($"{template}.{Path.GetRandomFileName()}").FullName;
        string data = Path.Combine(work, "data");

        // Not in the cache: mariadb-install-db splits --tmpdir at a space, which a home folder may have.
        DirectoryInfo temporary = Directory.CreateTempSubdirectory("ao-db-");
        try
        {
            await InitializeAsync([.. flags, $"--datadir={data}", $"--tmpdir={temporary.FullName}"], cancellation);
            File.Delete(Path.Combine(data, "auto.cnf")); // Each copy gets a server_uuid of its own.
            Directory.Move(data, template);
        }
        catch (IOException) when (Directory.Exists(template))
        {
            // Another process made the same template first.
        }
        finally
        {
            Directory.Delete(work, recursive: true);
            temporary.Delete(recursive: true);
        }
    }

    private async Task InitializeAsync(string[] flags, CancellationToken cancellation)
    {
        ProcessStartInfo start = Kind is ServerKind.MariaDb
            ? new(
                OnPath("mariadb-install-db") ?? throw new InvalidOperationException(
                    "mariadb-install-db is not installed: run sudo apt-get install mariadb-server."),
                [
                    // Given a user, the script would change the owner of the installed PAM plug-in.
                    .. flags.Where(flag => flag is not "--user=root"),
                    "--auth-root-authentication-method=normal", "--skip-test-db",
                ])
            : new(Executable, [.. flags, "--initialize-insecure"]);
        start.RedirectStandardOutput = start.RedirectStandardError = true;

        // RunAndCaptureTextAsync would kill only the script, and not the server that the script has started.
        using Process process = Process.Start(start) ?? throw new UnreachableException();
        using CancellationTokenRegistration kill = cancellation.Register(() => process.Kill(entireProcessTree: true));
        (string output, string errors) = await process.ReadAllTextAsync(CancellationToken.None);
        await process.WaitForExitAsync(CancellationToken.None);
        cancellation.ThrowIfCancellationRequested();
        if (process.ExitCode != 0)
        {
            throw new InvalidOperationException($"{start.FileName} failed:\n{errors}{output}");
        }
    }

    private static string? OnPath(string name) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries).Append("/usr/sbin")
        .Append(Path.Combine(Cache, "bin")) // Where ./build.sh test unpacks MariaDB.
        .Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);

    private static void Copy(DirectoryInfo source, string target)
    {
        Directory.CreateDirectory(target);
        foreach (FileInfo file in source.EnumerateFiles())
        {
            file.CopyTo(Path.Combine(target, file.Name));
        }

        foreach (DirectoryInfo folder in source.EnumerateDirectories())
        {
            Copy(folder, Path.Combine(target, folder.Name));
        }
    }
}

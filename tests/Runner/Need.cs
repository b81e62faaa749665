using System.Diagnostics;

namespace ActorOrchestrator.TestRunner;

/// <summary>A program that some tests need.</summary>
/// <param name="Property">By which a project file asks for it.</param>
/// <param name="Name">For people.</param>
/// <param name="DebianPackages">None if Debian has none.</param>
/// <param name="IsInstalled">Looks each time.</param>
internal sealed record Need(string Property, string Name, ImmutableArray<string> DebianPackages, Func<bool> IsInstalled)
{
    /// <summary>Where the tests and <c>ao dev</c> look for MySQL.</summary>
    public static readonly string MySqlFolder = Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify),
        ".cache", "actororchestrator", "mysql");

    public static readonly Need Etcd =
        new("NeedsEtcd", "etcd", ["etcd-server", "etcd-client"], HasEtcd) { ChosenBy = IfSet("AO_ETCD") };

    public static readonly Need MariaDb =
        new("NeedsMariaDb", "MariaDB", ["mariadb-server"], () => Exists("mariadbd") || Exists("/usr/sbin/mariadbd"));

    public static readonly Need MySql =
        new("NeedsMySql", "MySQL 8.4", [], () => Exists(Path.Combine(MySqlFolder, "bin", "mysqld")));

    public static readonly Need Chromium =
        new("NeedsChromium", "Chromium", ["chromium"], () => Exists(Variable("AO_CHROMIUM") ?? "chromium"))
        {
            ChosenBy = IfSet("AO_CHROMIUM"),
        };

    public static readonly Need Node = new("NeedsNode", "Node.js 20.19 or later", ["nodejs", "npm"], HasNode);

    public static readonly ImmutableArray<Need> All = [Etcd, MariaDb, MySql, Chromium, Node];

    /// <summary>The variable that names the program, if it is set. Installing a package would not help then.</summary>
    public string? ChosenBy { get; init; }

    /// <summary>Whether a path, or a name on the PATH, is a file.</summary>
    public static bool Exists(string program) => (Variable("PATH") ?? "").Split(Path.PathSeparator)
        .Select(folder => Path.Combine(folder, program))
        .Any(path => File.Exists(path) || File.Exists(path + ".exe"));

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private static string? IfSet(string name) => Variable(name) is null ? null : name;

    private static bool HasEtcd() => (Variable("AO_ETCD") ?? "etcd")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        .All(etcd => Exists(etcd)
            && (Exists(Path.Combine(Path.GetDirectoryName(etcd) ?? "", "etcdctl")) || Exists("etcdctl")));

    private static bool HasNode()
    {
        if (!Exists("node") || !Exists("npm"))
        {
            return false;
        }

        var start = new ProcessStartInfo("node", "-v") { UseShellExecute = false, RedirectStandardOutput = true };
        using Process node = Process.Start(start)!;
        return Version.TryParse(node.StandardOutput.ReadToEnd().Trim().TrimStart('v'), out Version? version)
            && version >= new Version(20, 19);
    }
}

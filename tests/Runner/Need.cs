using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ActorOrchestrator.TestRunner;

/// <summary>A program that some tests need.</summary>
/// <param name="Property">By which a project file asks for it.</param>
/// <param name="Name">For people.</param>
/// <param name="DebianPackages">None if Debian has none.</param>
/// <param name="IsInstalled">Looks each time.</param>
internal sealed record Need(string Property, string Name, ImmutableArray<string> DebianPackages, Func<bool> IsInstalled)
{
    /// <summary>Where the tests and <c>ao dev</c> look for programs that are not installed system-wide.</summary>
    public static readonly string Cache = Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify),
        ".cache", "actororchestrator");

    public static readonly Need Etcd = new("NeedsEtcd", "etcd", ["etcd-server", "etcd-client"], HasEtcd)
    {
        ChosenBy = IfSet("AO_ETCD"),
        Launcher = "etcd",
    };

    public static readonly Need EtcdWhenSlow = Etcd with { Property = "NeedsEtcdWhenSlow", IsSlow = true };

    public static readonly Need CurrentEtcd = new(
        "NeedsCurrentEtcd",
        "etcd of Debian unstable",
        ["etcd-server"],
        () => Exists(Variable("AO_CURRENT_ETCD") ?? "etcd-current"))
    {
        ChosenBy = IfSet("AO_CURRENT_ETCD"),
        Launcher = "etcd-current",
        IsSlow = true,
        Fallback = "The default etcd runs in its place. Set AO_CURRENT_ETCD to use a current release.",
    };

    // Packages that the machine has already are unpacked only if they are named, and the launchers need all four.
    public static readonly Need MariaDb = new(
        "NeedsMariaDb",
        "MariaDB",
        ["mariadb-server", "mariadb-server-core", "mariadb-client", "mariadb-client-core"],
        () => Exists("mariadbd") || Exists("/usr/sbin/mariadbd"))
    {
        Launcher = "mariadbd",
    };

    /// <summary>The scripts that copy a node's state call <c>rsync</c> and <c>lsof</c>.</summary>
    public static readonly Need Galera = new(
        "NeedsGalera",
        "Galera",
        ["galera-4", "mariadb-server", "rsync", "lsof"],
        () => Exists("/usr/lib/galera/libgalera_smm.so") && Exists("wsrep_sst_rsync"))
    {
        IsSlow = true,
    };

    public static readonly Need MySql =
        FromConda("NeedsMySql", "MySQL 8.4", "mysql", "mysqld", "mysql-server=8.4", "mysql-client=8.4") with
        {
            IsSlow = true,
        };

    /// <summary>The first has another default collation and implicit TIMESTAMPs, the second other table maps.</summary>
    public static readonly ImmutableArray<Need> MySqlReleases =
        [MySqlRelease("5.7", "mysql"), MySqlRelease("8.0.20", "mysql-server"), MySqlRelease("9", "mysql-server")];

    public static readonly Need KubeApiServer = FromConda(
        "NeedsKubeApiServer", "kube-apiserver 1.34", "kubernetes", "kube-apiserver", "kubernetes-server=1.34");

    // Apart from Patroni, so that a PostgreSQL which the machine has already is left as it is.
    public static readonly Need PostgreSql = new("NeedsPostgreSql", "PostgreSQL", ["postgresql"], HasPostgreSql);

    public static readonly Need Patroni =
        new("NeedsPatroni", "Patroni", ["patroni", "python3-etcd"], () => Exists("patroni"));

    public static readonly Need Prometheus =
        new("NeedsPrometheus", "Prometheus", ["prometheus"], () => Exists("prometheus")) { Launcher = "prometheus" };

    public static readonly Need Nginx =
        new("NeedsNginx", "nginx", ["nginx"], () => Exists("nginx") || Exists("/usr/sbin/nginx"))
        {
            Launcher = "nginx",
        };

    public static readonly Need Wine = new("NeedsWine", "Wine", ["wine", "wine64"], () => Exists("wine"));

    public static readonly Need Chromium =
        new("NeedsChromium", "Chromium", ["chromium", "chromium-common", "fonts-liberation"], HasChromium)
        {
            ChosenBy = IfSet("AO_CHROMIUM"),
            Launcher = "chromium",
        };

    public static readonly Need Node = new("NeedsNode", "Node.js 26 or later", ["nodejs", "npm"], HasNode);

    /// <summary>Those of this platform. The tests of kube-apiserver and of MySQL's releases are compiled only where
    /// conda-forge has them.</summary>
    public static readonly ImmutableArray<Need> All =
    [
        Etcd, EtcdWhenSlow, CurrentEtcd, MariaDb, Galera, MySql, Chromium, Node, PostgreSql, Patroni, Prometheus, Nginx,
        Wine,
        .. OperatingSystem.IsLinux() && RuntimeInformation.OSArchitecture is Architecture.X64
            ? [KubeApiServer, .. MySqlReleases]
            : Array.Empty<Need>(),
    ];

    /// <summary>The program that <c>.ci/unpack-debian.sh</c> makes runnable from the cache folder. Null if its packages
    /// work only when they are installed system-wide.</summary>
    public string? Launcher { get; init; }

    /// <summary>How conda-forge installs it, if Debian lacks it.</summary>
    public CondaPackages? Conda { get; init; }

    /// <summary>What happens without it, if it is optional. An optional program is never installed system-wide.
    /// </summary>
    public string? Fallback { get; init; }

    /// <summary>Whether only slow tests use it, whichever project asks for it.</summary>
    public bool IsSlow { get; init; }

    /// <summary>The variable that names the program, if it is set. Installing a package would not help then.</summary>
    public string? ChosenBy { get; init; }

    /// <summary>Whether a path, or a name on the PATH, is a file.</summary>
    public static bool Exists(string program) => (Variable("PATH") ?? "").Split(Path.PathSeparator)
        .Select(folder => Path.Combine(folder, program))
        .Any(path => File.Exists(path) || File.Exists(path + ".exe"));

    private static Need FromConda(
        string property, string name, string folder, string program, params ImmutableArray<string> packages) =>
        new(property, name, [], () => Exists(Path.Combine(Cache, folder, "bin", program)))
        {
            Conda = new(Path.Combine(Cache, folder), program, packages),
        };

    private static Need MySqlRelease(string release, string package) =>
        FromConda("NeedsMySqlReleases", $"MySQL {release}", $"mysql-{release}", "mysqld", $"{package}={release}") with
        {
            IsSlow = true,
        };

    private static bool HasChromium() => Exists(Variable("AO_CHROMIUM") ?? "chromium");

    private static bool HasPostgreSql() => Exists("initdb") || (Directory.Exists("/usr/lib/postgresql")
        && Directory.GetDirectories("/usr/lib/postgresql").Any(version => Exists($"{version}/bin/initdb")));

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
            && version.Major >= 26;
    }
}

/// <summary>Packages of conda-forge.</summary>
/// <param name="Folder">Where they are installed.</param>
/// <param name="Program">The file in its <c>bin</c> by which they count as installed.</param>
/// <param name="Names">With their versions.</param>
internal sealed record CondaPackages(string Folder, string Program, ImmutableArray<string> Names);

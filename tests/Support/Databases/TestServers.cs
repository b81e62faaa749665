namespace ActorOrchestrator.TestSupport;

/// <summary>Starts the kind of server that this test project runs on.</summary>
internal static class TestServers
{
#if MYSQL
    public const string NoPadCollation = "utf8mb4_0900_bin";

    public static ServerKind Kind => ServerKind.MySql;
#else
    public const string NoPadCollation = "utf8mb4_nopad_bin";

    public static ServerKind Kind => ServerKind.MariaDb;
#endif

    public static bool IsMariaDb => Kind is ServerKind.MariaDb;

    public static Task<LocalServer> StartAsync(params string[] flags) => StartAsync(Find(Kind, release: null), flags);

    /// <summary>Starts a MariaDB in any test project.</summary>
    public static Task<LocalServer> StartMariaDbAsync() => StartAsync(Find(ServerKind.MariaDb, release: null), []);

    /// <summary>Starts one whose zone SYSTEM is that of New York, with summer time.</summary>
    public static Task<LocalServer> StartInNewYorkAsync(params string[] flags) =>
        StartAsync(Find(Kind, release: null) with { SystemZone = "EST5EDT,M3.2.0,M11.1.0" }, flags);

    /// <summary>Starts a MySQL of <c>NeedsMySqlReleases</c>: <c>5.7</c>, <c>8.0.20</c> or <c>9</c>.</summary>
    public static Task<LocalServer> StartReleaseAsync(string release, params string[] flags) =>
        StartAsync(Find(ServerKind.MySql, release), flags);

    private static Task<LocalServer> StartAsync(ServerProgram program, string[] flags) =>
        LocalServer.StartAsync(program, TimeProvider.System, flags, FreePorts.Take(1)[0]);

    private static ServerProgram Find(ServerKind kind, string? release) => ServerProgram.Find(kind, release)
        ?? throw Prerequisites.Missing($"{kind} {release}".TrimEnd());
}

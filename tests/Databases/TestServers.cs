namespace ActorOrchestrator.Tests.Databases;

/// <summary>Starts the kind of server that this test project runs on.</summary>
internal static class TestServers
{
#if MYSQL
    public static ServerKind Kind => ServerKind.MySql;
#else
    public static ServerKind Kind => ServerKind.MariaDb;
#endif

    public static bool IsMariaDb => Kind is ServerKind.MariaDb;

    /// <summary>Whether <c>AO_LONG=1</c> asks for the tests at full size.</summary>
    public static bool IsLong => Environment.GetEnvironmentVariable("AO_LONG") is "1";

    public static Task<LocalServer> StartAsync(params string[] flags) =>
        LocalServer.StartAsync(Kind, TimeProvider.System, flags);
}

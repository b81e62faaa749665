namespace ActorOrchestrator.TestSupport;

/// <summary>Starts the kind of server that this test project runs on.</summary>
internal static class TestServers
{
#if MYSQL
    public const string ContractTier = Tier.Slow;

    public static ServerKind Kind => ServerKind.MySql;
#else
    /// <summary>The tier of a contract that is repeated on MySQL only in <c>--slow</c>. Contracts on values and on
    /// the DDL of a target do not name it: they always run on both.</summary>
    public const string ContractTier = Tier.Full;

    public static ServerKind Kind => ServerKind.MariaDb;
#endif

    public static bool IsMariaDb => Kind is ServerKind.MariaDb;

    public static Task<LocalServer> StartAsync(params string[] flags) =>
        LocalServer.StartAsync(Kind, TimeProvider.System, flags);
}

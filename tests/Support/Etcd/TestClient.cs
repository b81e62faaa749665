namespace ActorOrchestrator.TestSupport;

/// <summary>The client with which a test prepares and inspects an etcd, with deadlines that a busy machine does not
/// miss.</summary>
public static class TestClient
{
    /// <summary>In place of <see cref="EtcdClient.Connect"/>.</summary>
    /// <param name="connectionString">Endpoints, or settings with a login and certificates.</param>
    /// <param name="callDeadline">For a test in which a call must reach its deadline.</param>
    public static EtcdClient Connect(string connectionString, TimeSpan? callDeadline = null)
    {
        EtcdClientOptions options = Options(connectionString);
        options.CallDeadline = callDeadline ?? options.CallDeadline;
        return new EtcdClient(options);
    }

    /// <summary>For a client with a transport or further options.</summary>
    /// <param name="connectionString">Endpoints, or settings with a login and certificates.</param>
    public static EtcdClientOptions Options(string connectionString)
    {
        EtcdClientOptions options = ConnectionString.Parse(connectionString);
        options.CallDeadline = RealTime.Patience;

        // Shorter, so that a call has time for another member if the first is frozen.
        options.ConnectTimeout = RealTime.Patience / 4;
        return options;
    }
}

namespace ActorOrchestrator.TestSupport;

/// <summary>The client with which a test prepares and inspects an etcd.</summary>
public static class TestClient
{
    /// <summary>As <see cref="EtcdClient.Connect"/>, but with deadlines that a busy machine does not miss.</summary>
    /// <param name="connectionString">Endpoints, or settings with a login and certificates.</param>
    /// <param name="callDeadline">For a test in which a call must reach its deadline.</param>
    public static EtcdClient Connect(string connectionString, TimeSpan? callDeadline = null)
    {
        EtcdClientOptions options = ConnectionString.Parse(connectionString);
        options.CallDeadline = callDeadline ?? RealTime.Patience;

        // Shorter, so that a call has time for another member if the first is frozen.
        options.ConnectTimeout = RealTime.Patience / 4;
        return new EtcdClient(options);
    }
}

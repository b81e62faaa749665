namespace ActorOrchestrator.TestSupport;

/// <summary>The client with which a test prepares and inspects an etcd.</summary>
public static class TestClient
{
    /// <summary>As <see cref="EtcdClient.Connect"/>, but with deadlines that a busy machine does not miss.</summary>
    public static EtcdClient Connect(string connectionString)
    {
        EtcdClientOptions options = ConnectionString.Parse(connectionString);
        options.CallDeadline = RealTime.Patience;

        // Shorter, so that a call has time for another member if the first is frozen.
        options.ConnectTimeout = RealTime.Patience / 4;
        return new EtcdClient(options);
    }
}

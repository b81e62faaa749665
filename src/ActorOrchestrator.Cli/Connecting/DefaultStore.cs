namespace ActorOrchestrator.Cli.Connecting;

/// <summary>The store that <c>ao</c> asks if no endpoint is set. etcd itself serves that port in plaintext, and
/// <c>ao etcd</c> with TLS. The latter says so by holding a lock, which ends with its process.</summary>
internal static class DefaultStore
{
    private static readonly EtcdEndpoint Plain = new("127.0.0.1", EtcdEndpoint.DefaultPort, Tls: false);

    /// <param name="profile">The path of the user's profile; null if there is none.</param>
    public static EtcdEndpoint Find(string? profile)
    {
        if (profile is null || !File.Exists(LockOf(profile)))
        {
            return Plain;
        }

        try
        {
            File.OpenHandle(LockOf(profile)).Dispose();
            return Plain;
        }
        catch (IOException)
        {
            return Plain with { Tls = true };
        }
    }

    /// <summary>Tells the user's other commands that a server has TLS, until the result is disposed.</summary>
    /// <returns>Null if they would not reach it by default, or the lock cannot be taken. They then need an endpoint.
    /// </returns>
    public static IDisposable? TryAnnounce(string? profile, IEnumerable<EtcdEndpoint> addresses)
    {
        bool isDefault = addresses.Any(address =>
            address is { Tls: true, Port: EtcdEndpoint.DefaultPort, Host: "localhost" or "127.0.0.1" or "0.0.0.0" });
        if (profile is null || !isDefault)
        {
            return null;
        }

        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(profile)!);
            return File.OpenHandle(LockOf(profile), FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string LockOf(string profile) => Path.Combine(Path.GetDirectoryName(profile)!, "etcd.lock");
}

using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Closes each connection whose other side has shown a certificate of a secret that is no longer in the file.
/// Thread-safe.</summary>
/// <remarks>TLS checks a certificate only in the handshake, and a watch or a link between members stays open for
/// months. The timer runs only while there are connections, so the watch needs no disposal.</remarks>
/// <param name="secret">The file.</param>
/// <param name="authorityOf">Chooses the CA.</param>
/// <param name="time">For the timer.</param>
internal sealed class SecretWatch(
    ClusterSecret secret, Func<SecretRing, DerivedAuthority> authorityOf, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly HashSet<Connection> _open = [];
    private ITimer? _timer;

    /// <param name="verified">The certificate of the other side.</param>
    /// <param name="close">Must not throw.</param>
    /// <returns>To be disposed when the connection has ended.</returns>
    /// <exception cref="IOException">The file has never been usable.</exception>
    public IDisposable Add(X509Certificate verified, Action close)
    {
        _ = secret.Read(); // After one success it never throws, so the timer does not.
        var connection = new Connection(this, verified.Issuer, close);
        lock (_gate)
        {
            _open.Add(connection);
            _timer ??= time.CreateTimer(_ => Check(), null, ClusterSecret.PollInterval, ClusterSecret.PollInterval);
        }

        return connection;
    }

    private void Check()
    {
        // The connections are taken first, or one with a secret that is added just now could meet the older file.
        Connection[] open;
        lock (_gate)
        {
            open = [.. _open];
        }

        DerivedAuthority authority = authorityOf(secret.Read());
        foreach (Connection ended in open.Where(connection => !authority.Trusts(connection.Issuer)))
        {
            if (Remove(ended))
            {
                ended.Close();
            }
        }
    }

    private bool Remove(Connection connection)
    {
        lock (_gate)
        {
            bool wasOpen = _open.Remove(connection);
            if (_open.Count == 0)
            {
                _timer?.Dispose();
                _timer = null;
            }

            return wasOpen;
        }
    }

    private sealed class Connection(SecretWatch watch, string issuer, Action close) : IDisposable
    {
        public string Issuer => issuer;

        public void Close() => close();

        public void Dispose() => watch.Remove(this);
    }
}

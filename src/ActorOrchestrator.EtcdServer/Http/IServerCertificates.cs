using System.Net.Security;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Where a server's certificate comes from: PEM files, or the cluster secret.</summary>
internal interface IServerCertificates
{
    /// <summary>For the next connection.</summary>
    SslServerAuthenticationOptions Current();

    /// <summary>Closes a connection when the certificate of its other side is no longer trusted.</summary>
    /// <returns>To be disposed when the connection has ended; null if nothing revokes that certificate.</returns>
    IDisposable? CloseWhenRevoked(SslStream connection, Action close) => null;
}

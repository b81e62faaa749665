using System.Net.Security;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Where a server's certificate comes from: PEM files, or the cluster secret.</summary>
internal interface IServerCertificates
{
    /// <summary>For the next connection.</summary>
    SslServerAuthenticationOptions Current();
}

using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>TLS with a client, which remembers what was wrong with the client's certificate.</summary>
internal sealed class ClientTls(Stream socket) : SslStream(socket)
{
    /// <summary>Why the client may not come in; null if its certificate is not the cause.</summary>
    public string? Objection { get; private set; }

    /// <summary>Decides as .NET does by itself, and notes the reason.</summary>
    public static bool Accepts(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        ((ClientTls)sender).Objection = errors switch
        {
            SslPolicyErrors.None => null,
            _ when certificate is null => "it presented no certificate",
            _ => $"its certificate ({certificate.Subject}) {Fault(chain)}",
        };
        return errors is SslPolicyErrors.None;
    }

    private static string Fault(X509Chain? chain)
    {
        X509ChainStatusFlags faults = (chain?.ChainStatus ?? [])
            .Aggregate(X509ChainStatusFlags.NoError, (all, status) => all | status.Status);
        return faults switch
        {
            _ when faults.HasFlag(X509ChainStatusFlags.NotTimeValid) => "has expired, or is not valid yet",
            _ when faults.HasFlag(X509ChainStatusFlags.NotValidForUsage) => "is not valid for client authentication",
            _ when (faults & (X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot))
                is not X509ChainStatusFlags.NoError =>
                "was not signed by a trusted CA, or intermediate certificates are missing",
            _ => $"is not valid: {faults}",
        };
    }
}

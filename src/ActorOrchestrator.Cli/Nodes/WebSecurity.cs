using System.Net;
using ActorOrchestrator.EtcdServer.Http;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>How the web server of a member or a dashboard is secured.</summary>
internal sealed record WebSecurity
{
    /// <summary>The token is derived from it, and beyond loopback the certificate too.</summary>
    public ClusterSecret Secret { get => field ??= ClusterSecret.Find(); init; }

    /// <summary>A certificate of its own; null for none.</summary>
    public ServerTlsFiles? Tls { get; init; }

    /// <summary>The authorities of the members that it calls, besides those of the system.</summary>
    public string? CaFile { get; init; }

    /// <summary>Whether it serves plaintext beyond loopback, and sends the token to members that do.</summary>
    public bool Insecure { get; init; }

    public static WebSecurity Of(Connecting.Settings settings) =>
        new() { Secret = settings.Secret, CaFile = settings.CaFile, Insecure = settings.Insecure };

    /// <summary>Whether the server has TLS with a certificate that is derived from the secret.</summary>
    /// <exception cref="CliException">AO-SRV-7209: it would, but other machines cannot have that secret.</exception>
    public bool DerivesCertificate(IPEndPoint listen)
    {
        bool derives = Tls is null && !Insecure && !IPAddress.IsLoopback(listen.Address);
        if (derives && !Secret.IsShared)
        {
            throw new CliException(
                "AO-SRV-7209", $"--listen {listen} needs the cluster secret, or --cert-file and --key-file.",
                $"{ClusterSecret.HowToShare} --insecure serves plaintext instead.", ExitCodes.Unreachable);
        }

        return derives;
    }
}

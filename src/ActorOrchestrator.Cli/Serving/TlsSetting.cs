using System.Net.Security;
using System.Security.Authentication;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>What flags and variables say of TLS. <see cref="Complete"/> makes options of it.</summary>
internal sealed class TlsSetting
{
    private const string Newest = "TLS1.3";

    /// <summary>The versions that can be served, the oldest first.</summary>
    public static ImmutableArray<string> Versions { get; } = ["TLS1.2", Newest];

    /// <summary>The certificate.</summary>
    public string? CertFile { get; set; }

    /// <summary>Its key.</summary>
    public string? KeyFile { get; set; }

    /// <summary>The authorities of clients.</summary>
    public string? TrustedCaFile { get; set; }

    /// <summary>Whether clients are known by their certificates.</summary>
    public bool ClientCertAuth { get; set; }

    /// <summary>The oldest version that is served; null if it was not said.</summary>
    public string? MinVersion { get; set; }

    /// <summary>The newest version that is served; null if it was not said.</summary>
    public string? MaxVersion { get; set; }

    /// <summary>The ciphers that may be used; none if it was not said.</summary>
    public ImmutableArray<TlsCipherSuite> CipherSuites { get; set; } = [];

    private bool IsSaid => CertFile is not null || KeyFile is not null || TrustedCaFile is not null || ClientCertAuth
        || MinVersion is not null || MaxVersion is not null || !CipherSuites.IsEmpty;

    /// <summary>Puts together what several flags say.</summary>
    /// <param name="isNeeded">Whether an address has https.</param>
    /// <param name="warnings">Takes what is not as somebody may think.</param>
    /// <param name="errors">Takes why the server cannot be started.</param>
    /// <returns>Null without https, or if something is missing.</returns>
    public EtcdServerTlsOptions? Complete(bool isNeeded, List<string> warnings, List<string> errors)
    {
        if (!isNeeded)
        {
            if (IsSaid)
            {
                warnings.Add("Certificates need an https address, but --listen-client-urls has none.");
            }

            return null;
        }

        if (ClientCertAuth && TrustedCaFile is null)
        {
            errors.Add("--client-cert-auth needs --trusted-ca-file.");
        }

        if (MinVersion is Newest && MaxVersion is not (null or Newest))
        {
            errors.Add($"--tls-min-version is above --tls-max-version. Type --tls-max-version {Newest}.");
        }

        if (CertFile is null || KeyFile is null)
        {
            errors.Add("Clients are served over https, which needs --cert-file and --key-file.");
            return null;
        }

        return new EtcdServerTlsOptions(CertFile, KeyFile, TrustedCaFile, ClientCertAuth)
        {
            Versions = (MinVersion is Newest ? SslProtocols.None : SslProtocols.Tls12)
                | (MaxVersion is null or Newest ? SslProtocols.Tls13 : SslProtocols.None),
            CipherSuites = CipherSuites,
        };
    }
}

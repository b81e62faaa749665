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

    /// <summary>Whether something was said of the certificates for clients.</summary>
    public bool HasFiles => (CertFile ?? KeyFile ?? TrustedCaFile) is not null || ClientCertAuth;

    /// <summary>Whether something was said of versions or ciphers.</summary>
    public bool IsRestricted => (MinVersion ?? MaxVersion) is not null || !CipherSuites.IsEmpty;

    /// <summary>Puts together what several flags say of clients.</summary>
    /// <param name="errors">Takes why the server cannot be started.</param>
    /// <returns>Null if something is missing.</returns>
    public EtcdServerTlsOptions? Complete(List<string> errors)
    {
        if (ClientCertAuth && TrustedCaFile is null)
        {
            errors.Add("--client-cert-auth needs --trusted-ca-file.");
        }

        EtcdServerTlsOptions options =
            Restrict(new(CertFile ?? "", KeyFile ?? "", TrustedCaFile, ClientCertAuth), errors);
        if (CertFile is null || KeyFile is null)
        {
            errors.Add(IsRestricted && !HasFiles
                ? "Versions and ciphers of TLS apply to certificates of your own. Add --cert-file and --key-file."
                : "An https address for clients or metrics needs --cert-file and --key-file.");
            return null;
        }

        return options;
    }

    /// <summary>Adds versions and ciphers, which count for clients and for other members, as in etcd.</summary>
    /// <param name="files">The certificates.</param>
    /// <param name="errors">Takes why no connection could be made.</param>
    public EtcdServerTlsOptions Restrict(EtcdServerTlsOptions files, List<string> errors)
    {
        if (MinVersion is Newest && MaxVersion is not (null or Newest))
        {
            errors.Add($"--tls-min-version is above --tls-max-version. Use --tls-max-version {Newest}.");
        }

        return files with
        {
            Versions = (MinVersion is Newest ? SslProtocols.None : SslProtocols.Tls12)
                | (MaxVersion is null or Newest ? SslProtocols.Tls13 : SslProtocols.None),
            CipherSuites = CipherSuites,
        };
    }
}

using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.MySql;

/// <summary>What is checked of the server's certificate.</summary>
public enum TlsVerification
{
    /// <summary>A trusted authority signed it, and it names the server.</summary>
    Identity,

    /// <summary>A trusted authority signed it; any name is accepted.</summary>
    Authority,

    /// <summary>Nothing. The connection is encrypted, but an impostor is not detected.</summary>
    None,
}

/// <summary>Certificates for TLS, each as a PEM file or PEM text. Files are read for each connection.</summary>
public sealed record BinlogTlsOptions
{
    /// <summary>What is checked. The default is <see cref="TlsVerification.Identity"/>.</summary>
    public TlsVerification Verification { get; set; }

    /// <summary>Accepts only the certificates with these fingerprints, whatever their CA, name and expiry. Each is
    /// <c>sha256:</c> and 64 hexadecimal digits; spaces separate them. The default is none.</summary>
    public string? Fingerprints { get; set; }

    /// <summary>Connects in plaintext, also beyond loopback. Off by default.</summary>
    public bool Disabled { get; set; }

    /// <summary>The name that the certificate must have. The default is the host.</summary>
    public string? ServerName { get; set; }

    /// <summary>The file of the trusted authorities. The default is the system's.</summary>
    public string? CaFile { get; set; }

    /// <summary>The trusted authorities as text.</summary>
    public string? CaPem { get; set; }

    /// <summary>The file of the client's certificate, followed by its intermediate certificates.</summary>
    public string? CertificateFile { get; set; }

    /// <summary>The client's certificate as text.</summary>
    public string? CertificatePem { get; set; }

    /// <summary>The file of the client's private key.</summary>
    public string? KeyFile { get; set; }

    /// <summary>The client's private key as text.</summary>
    public string? KeyPem { get; set; }

    /// <summary>Whether a server that does not offer TLS is used without it.</summary>
    internal bool IsOptional { get; init; }

    internal bool HasCa => Has(CaFile) || Has(CaPem);

    internal bool HasCertificate => Has(CertificateFile) || Has(CertificatePem);

    internal bool IsPinned => Has(Fingerprints);

    /// <summary>Names the verification, without secrets.</summary>
    public override string ToString() =>
        Disabled ? "no TLS" : $"TLS, verification: {(IsPinned ? Fingerprints : Verification)}";

    internal (bool IsWrong, string Text)[] Checks() =>
    [
        (!Enum.IsDefined(Verification), "Tls.Verification must be Identity, Authority or None."),
        (Has(CaFile) && Has(CaPem), "Set only one of Tls.CaFile and Tls.CaPem."),
        (Has(CertificateFile) && Has(CertificatePem), "Set only one of Tls.CertificateFile and Tls.CertificatePem."),
        (Has(KeyFile) && Has(KeyPem), "Set only one of Tls.KeyFile and Tls.KeyPem."),
        (HasCertificate != (Has(KeyFile) || Has(KeyPem)), "Tls needs the client's certificate and key together."),
        (IsPinned && !TlsPolicy.AreFingerprints(Fingerprints!),
            "Each of Tls.Fingerprints must be sha256: and 64 hexadecimal digits."),
        (IsPinned && HasCa, "Set only one of Tls.Fingerprints and a CA."),
        (Disabled && (IsPinned || HasCa || HasCertificate), "Tls.Disabled excludes fingerprints and certificates."),
    ];

    private static bool Has(string? text) => !string.IsNullOrEmpty(text);
}

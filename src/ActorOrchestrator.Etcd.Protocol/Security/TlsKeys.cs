using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Prepares private keys for the operating system's TLS.</summary>
internal static class TlsKeys
{
    /// <summary>Windows' TLS takes no key that exists only in memory.</summary>
    /// <param name="certificate">With its key. It is disposed unless it is the result.</param>
    public static X509Certificate2 MakeUsable(X509Certificate2 certificate)
    {
        if (!OperatingSystem.IsWindows())
        {
            return certificate;
        }

        using (certificate)
        {
            return X509CertificateLoader.LoadPkcs12(
                certificate.Export(X509ContentType.Pkcs12), password: null, X509KeyStorageFlags.Exportable);
        }
    }
}

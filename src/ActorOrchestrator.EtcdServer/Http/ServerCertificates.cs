using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>The certificates with which connections are secured. A file that changes counts from the next connection
/// on, also if it is changed by a link.</summary>
internal sealed partial class ServerCertificates : IServerCertificates
{
    private readonly Lock _gate = new();
    private readonly ServerTlsFiles _files;
    private readonly TimeProvider _time;
    private readonly ILogger _log;
    private PemTexts? _seen;
    private SslServerAuthenticationOptions _options;

    /// <summary>Reads the files.</summary>
    /// <param name="files">Where they are.</param>
    /// <param name="time">For certificates that are over.</param>
    /// <param name="log">Is told of files that cannot be used later.</param>
    /// <exception cref="ServerException">They cannot be used.</exception>
    public ServerCertificates(ServerTlsFiles files, TimeProvider time, ILogger log)
    {
        _files = files;
        _time = time;
        _log = log;
        try
        {
            _seen = PemTexts.Read(files);
            _options = Read(_seen);
        }
        catch (Exception e) when (IsAboutFiles(e))
        {
            throw new ServerException("AO-SRV-7203", $"{files.CertificateFile}, {files.KeyFile}: {e.Message}", e);
        }
    }

    /// <summary>For the next connection.</summary>
    public SslServerAuthenticationOptions Current()
    {
        lock (_gate)
        {
            PemTexts? before = _seen;
            try
            {
                _seen = null; // Unless all files can be read.
                _seen = PemTexts.Read(_files);
                if (_seen != before)
                {
                    _options = Read(_seen);
                }
            }
            catch (Exception e) when (IsAboutFiles(e))
            {
                // Told once, until they change again.
                if (_seen != before)
                {
                    NotRead(_log, "AO-SRV-7203", _files.CertificateFile, e.Message);
                }
            }

            return _options;
        }
    }

    private static bool IsAboutFiles(Exception e) =>
        e is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException;

    private SslServerAuthenticationOptions Read(PemTexts texts)
    {
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(texts.Certificate);
        X509Certificate2 own = TlsKeys.MakeUsable(X509Certificate2.CreateFromPem(texts.Certificate, texts.Key));
        DateTime now = _time.GetUtcNow().UtcDateTime;
        if (now < own.NotBefore.ToUniversalTime() || now > own.NotAfter.ToUniversalTime())
        {
            NotValid(_log, "AO-SRV-7208", _files.CertificateFile, own.NotBefore, own.NotAfter);
        }

        var options = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = SslStreamCertificateContext.Create(own, chain, offline: true),
            ApplicationProtocols = [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11],
            EnabledSslProtocols = TlsRules.VersionsOf(_files.Versions, _files.CipherSuites),
            CertificateRevocationCheckMode = X509RevocationMode.NoCheck,
        };
        if (_files.CipherSuites.Count > 0 && !OperatingSystem.IsWindows())
        {
            options.CipherSuitesPolicy = new CipherSuitesPolicy(TlsRules.SuitesOf(_files.CipherSuites));
        }

        if (texts.Authorities is { } authorities)
        {
            options.ClientCertificateRequired = true;
            options.RemoteCertificateValidationCallback = ClientTls.Accepts;
            options.CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
            };
            X509Certificate2Collection trusted = options.CertificateChainPolicy.CustomTrustStore;
            trusted.ImportFromPem(authorities);
            if (trusted.Count == 0)
            {
                // It would be served well, and refuse every client.
                throw new CryptographicException($"There is no certificate in {_files.ClientCaFile}.");
            }
        }

        return options;
    }

    [LoggerMessage(7208, LogLevel.Warning, "{Code} {File} is valid from {Start} to {End} only: clients refuse it.")]
    private static partial void NotValid(ILogger log, string code, string file, DateTime start, DateTime end);

    [LoggerMessage(
        7203, LogLevel.Warning,
        "{Code} {File}, its key or its CA certificates cannot be used; keeping the last good ones. {Why}")]
    private static partial void NotRead(ILogger log, string code, string file, string why);
}

using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Reads the size and the quota of a member from its metrics, which need no login. etcd 3.5.28 to 3.5.31 and
/// early releases of 3.6 tell their status only to root. Thread-safe.</summary>
internal sealed class SizeProbe(NetworkOptions options)
{
    private const int MaxBytes = 16 << 20;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);

    // The page has some hundred kilobytes.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    // Senders wait for the answer, so a member without metrics must not delay them often.
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<EtcdEndpoint, (long At, StatusResponse? Sizes)> _read = [];

    /// <returns>A status that has only the sizes; null if the endpoint serves no metrics.</returns>
    public async Task<StatusResponse?> ReadAsync(EtcdEndpoint endpoint)
    {
        if (!_read.TryGetValue(endpoint, out (long At, StatusResponse? Sizes) last)
            || options.Time.GetElapsedTime(last.At) >= (last.Sizes is null ? PauseAfterFailure : MaxAge))
        {
            try
            {
                last.Sizes = Parse(await FetchAsync(endpoint).ConfigureAwait(false));
            }
            catch (Exception failure)
                when (failure is HttpRequestException or OperationCanceledException or AuthenticationException)
            {
                last.Sizes = null; // The caller reports that the status was refused.
            }

            _read[endpoint] = (options.Time.GetTimestamp(), last.Sizes);
        }

        return last.Sizes;
    }

    private static StatusResponse? Parse(string page)
    {
        var sizes = new StatusResponse
        {
            DbSize = ValueOf(page, "etcd_mvcc_db_total_size_in_bytes "),
            DbSizeInUse = ValueOf(page, "etcd_mvcc_db_total_size_in_use_in_bytes "),
            DbSizeQuota = ValueOf(page, "etcd_server_quota_backend_bytes "),
        };
        return sizes.DbSize > 0 ? sizes : null;
    }

    private static long ValueOf(string page, string start)
    {
        foreach (ReadOnlySpan<char> line in page.AsSpan().EnumerateLines())
        {
            if (line.StartsWith(start, StringComparison.Ordinal)
                && double.TryParse(line[start.Length..], CultureInfo.InvariantCulture, out double value))
            {
                return (long)value;
            }
        }

        return 0;
    }

    private async Task<string> FetchAsync(EtcdEndpoint endpoint)
    {
        var files = TlsFiles.Read(options.Tls);
        using X509Certificate2? certificate = files.Certificate;
        string serverName = options.Tls.ServerName ?? endpoint.Host;
        SslClientAuthenticationOptions tls = files.ToOptions(serverName, options.Secret);
        tls.ApplicationProtocols = null;
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, SslOptions = tls };
        using var http = new HttpClient(handler) { Timeout = RequestTimeout, MaxResponseContentBufferSize = MaxBytes };
        // HttpClient checks the certificate against this header.
        http.DefaultRequestHeaders.Host = (endpoint with { Host = serverName }).Authority;
        return await http.GetStringAsync(new Uri($"{endpoint}/metrics")).ConfigureAwait(false);
    }
}

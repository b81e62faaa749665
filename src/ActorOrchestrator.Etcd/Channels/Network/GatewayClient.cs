using System.Globalization;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Renews a lease through etcd's JSON gateway, on the caller's thread alone. Thread-safe.</summary>
/// <remarks>Even the synchronous methods of HttpClient connect on the thread pool. A request of HTTP/1.0 is one write,
/// and its response is all that comes until the server closes the connection.</remarks>
/// <param name="options">Of the client.</param>
/// <param name="token">Returns the client's present auth token; null for none.</param>
internal sealed class GatewayClient(NetworkOptions options, Func<string?> token)
{
    private const int MaxResponseBytes = 16 << 10;
    private const int MaxQuotedLength = 256;

    private readonly TimeProvider _timers = ThreadTimers.For(options.Time);

    /// <returns>The lease's TTL in seconds; 0 if it is gone.</returns>
    /// <exception cref="Exception">The endpoint was not reached, or it has refused the request.</exception>
    public long Renew(EtcdEndpoint endpoint, long leaseId)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        using ITimer timeout =
            _timers.CreateTimer(_ => socket.Dispose(), null, options.ConnectTimeout, Timeout.InfiniteTimeSpan);
        try
        {
            socket.Connect(endpoint.Host, endpoint.Port);
            return Renew(socket, endpoint, leaseId);
        }
        catch (Exception closed) when (socket.SafeHandle.IsClosed)
        {
            throw new TimeoutException($"no answer within {options.ConnectTimeout}", closed);
        }
    }

    private long Renew(Socket socket, EtcdEndpoint endpoint, long leaseId)
    {
        using var plain = new NetworkStream(socket);
        if (!endpoint.Tls)
        {
            return Exchange(plain, endpoint, leaseId);
        }

        var files = TlsFiles.Read(options.Tls);
        using X509Certificate2? certificate = files.Certificate;
        SslClientAuthenticationOptions tls = files.ToOptions(options.Tls.ServerName ?? endpoint.Host, options.Secret);
        tls.ApplicationProtocols = null;
        using var secure = new SslStream(plain);
        secure.AuthenticateAsClient(tls);
        return Exchange(secure, endpoint, leaseId);
    }

    private long Exchange(Stream stream, EtcdEndpoint endpoint, long leaseId)
    {
        string body = string.Create(CultureInfo.InvariantCulture, $$"""{"ID":"{{leaseId}}"}""");
        string login = token() is { } known ? $"Authorization: {known}\r\n" : "";
        stream.Write(Encoding.ASCII.GetBytes(
            $"POST /v3/lease/keepalive HTTP/1.0\r\nHost: {endpoint.Authority}\r\n{login}"
            + $"Grpc-Metadata-{GrpcHeaders.RequireLeader}: {GrpcHeaders.RequireLeaderTrue}\r\n"
            + $"Content-Length: {body.Length}\r\n\r\n{body}"));
        byte[] buffer = new byte[MaxResponseBytes];
        int read = stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        string[] parts = Encoding.UTF8.GetString(buffer, 0, read).Split("\r\n\r\n", 2);
        string status = parts[0].Split('\r')[0];
        if (parts is [_, var json] && status.Split(' ') is [_, "200", ..]
            && JsonElement.Parse(json).TryGetProperty("result", out JsonElement result))
        {
            // The gateway leaves out a number that is 0.
            return result.TryGetProperty("TTL", out JsonElement ttl) ? long.Parse($"{ttl}", provider: null) : 0;
        }

        string answer = $"{status} {parts.ElementAtOrDefault(1)}".Trim();
        answer = answer[..Math.Min(answer.Length, MaxQuotedLength)];
        throw new IOException($"it answered '{UserText.Escape(answer)}'");
    }
}

using System.Buffers;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Renews a lease with a gRPC call on a new connection, on the caller's thread alone. Thread-safe.</summary>
/// <remarks>Even the synchronous methods of HttpClient connect on the thread pool. etcd's JSON gateway would be simpler
/// to call, but it is missing from the client port with the settings that etcd recommends for production.</remarks>
/// <param name="options">Of the client.</param>
/// <param name="token">Returns the client's present auth token; null for none.</param>
internal sealed class BlockingKeepAlive(NetworkOptions options, Func<string?> token)
{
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
        using var secure = new SslStream(plain);
        secure.AuthenticateAsClient(tls);
        return Exchange(secure, endpoint, leaseId);
    }

    private long Exchange(Stream stream, EtcdEndpoint endpoint, long leaseId)
    {
        List<(string Name, string Value)> headers =
        [
            (":method", "POST"),
            (":scheme", endpoint.Tls ? "https" : "http"),
            (":path", EtcdMethods.LeaseKeepAlive.Path),
            (":authority", endpoint.Authority),
            (GrpcHeaders.ContentType, GrpcHeaders.ContentTypeGrpc),
            (GrpcHeaders.Te, GrpcHeaders.TeTrailers),
            (GrpcHeaders.RequireLeader, GrpcHeaders.RequireLeaderTrue),
        ];
        if (token() is { } known)
        {
            headers.Add((GrpcHeaders.Token, known));
        }

        var request = new ArrayBufferWriter<byte>();
        GrpcFrameWriter.Write(request, new LeaseKeepAliveRequest { ID = leaseId });
        byte[] body = Http2Exchange.Run(stream, headers, request.WrittenSpan);
        if (body.Length <= GrpcFrameWriter.PrefixBytes)
        {
            throw new IOException("it has refused the request; the login may have expired, or it has no leader");
        }

        // A TTL of 0 ends the session, so an answer that is about anything else must not pass for one.
        LeaseKeepAliveResponse answer =
            LeaseKeepAliveResponse.Parser.ParseFrom(body.AsSpan(GrpcFrameWriter.PrefixBytes));
        return answer.ID == leaseId ? answer.TTL : throw new IOException("its answer is not about this lease");
    }
}

using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>The socket of a connection, below TLS if there is any.</summary>
internal sealed class SocketStream(Socket socket) : NetworkStream(socket, ownsSocket: true)
{
    /// <summary>Whether the peer answers in TLS, which an exception of TLS does not tell; null as long as nothing
    /// came.</summary>
    public bool? IsTls { get; private set; }

    /// <summary>The client's certificate, which is disposed with the connection.</summary>
    public X509Certificate2? Certificate { get; set; }

    /// <summary>Watches the server's certificate, and is disposed with the connection.</summary>
    public IDisposable? Watch { get; set; }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        IsTls is null ? ReadFirstAsync(buffer, cancellationToken) : base.ReadAsync(buffer, cancellationToken);

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        if (disposing)
        {
            Certificate?.Dispose();
            Watch?.Dispose();
        }
    }

    private async ValueTask<int> ReadFirstAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        int read = await base.ReadAsync(buffer, cancellationToken).ConfigureAwait(false);
        IsTls = read > 0 ? ConnectFailure.BeginsTls(buffer.Span[0]) : null;
        return read;
    }
}

using System.Net.Sockets;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>The socket of a connection between members, below TLS if there is any.</summary>
internal sealed class PeerStream(Socket socket) : NetworkStream(socket, ownsSocket: true)
{
    /// <summary>Watches the other member's certificate, and is disposed with the connection.</summary>
    public IDisposable? Watch { get; set; }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        if (disposing)
        {
            Watch?.Dispose();
        }
    }
}

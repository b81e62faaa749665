using System.Net.Sockets;

namespace ActorOrchestrator.Etcd.Channels.H2;

/// <summary>The socket of a connection, below TLS if there is any.</summary>
/// <param name="socket">Connected.</param>
/// <param name="blocks">Whether a read waits on the caller's thread, and is complete when it returns. Only closing
/// the socket ends such a wait.</param>
internal sealed class SocketStream(Socket socket, bool blocks) : NetworkStream(socket, ownsSocket: false)
{
    /// <summary>Whether the peer answers in TLS, which an exception of TLS does not tell; null as long as nothing
    /// came.</summary>
    public bool? IsTls { get; private set; }

    /// <inheritdoc/>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        IsTls is null ? ReadFirstAsync(buffer, cancellationToken) : ReadNextAsync(buffer, cancellationToken);

    private async ValueTask<int> ReadFirstAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        int read = await ReadNextAsync(buffer, cancellationToken).ConfigureAwait(false);
        IsTls = read > 0 ? PeerGreeting.IsTls(buffer.Span[0]) : null;
        return read;
    }

    private ValueTask<int> ReadNextAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        if (!blocks)
        {
            return base.ReadAsync(buffer, cancellationToken);
        }

        // A blocking read alone is not enough: on a socket with asynchronous writes, the runtime may wake it through
        // the thread pool.
        Socket.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectRead);
        return new ValueTask<int>(buffer.IsEmpty ? 0 : Read(buffer.Span));
    }
}

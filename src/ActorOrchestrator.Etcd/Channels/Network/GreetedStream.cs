using System.Net.Sockets;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>A connection whose first write, the preface of HTTP/2, ends only when the server has answered it.</summary>
/// <remarks>The kernel accepts connections for a frozen etcd. The handler would send requests there at once, and each
/// of them would be in doubt. While it waits for the preface to be written, they are known to be unsent.</remarks>
internal sealed class GreetedStream(Stream inner, Connector connector) : Stream
{
    private const int FrameHeaderBytes = 9;

    private readonly TaskCompletionSource _greeted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ReadOnlyMemory<byte> _unread;
    private bool _hasWritten;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _greeted.Task.IsCompletedSuccessfully && _unread.IsEmpty
            ? inner.ReadAsync(buffer, cancellationToken)
            : ReadGreetingAsync(buffer, cancellationToken);

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        _hasWritten ? inner.WriteAsync(buffer, cancellationToken) : GreetAsync(buffer, cancellationToken);

    public override Task FlushAsync(CancellationToken cancellationToken) => inner.FlushAsync(cancellationToken);

    public override void Flush() => inner.Flush();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        if (disposing)
        {
            _greeted.TrySetCanceled(CancellationToken.None);
            inner.Dispose();
        }
    }

    private async ValueTask GreetAsync(ReadOnlyMemory<byte> preface, CancellationToken timeout)
    {
        _hasWritten = true;
        try
        {
            ReadOnlyMemory<byte> greeting = await ExchangeAsync(preface, timeout).ConfigureAwait(false);
            ConnectFailure.ThrowIfNotHttp2(connector.Endpoint, greeting.Span);
            _unread = greeting;
            _greeted.TrySetResult();
        }
        catch (Exception failure)
        {
            connector.Failed("the peer's HTTP/2 preface", failure);
            throw;
        }
    }

    private async ValueTask<ReadOnlyMemory<byte>> ExchangeAsync(ReadOnlyMemory<byte> preface, CancellationToken timeout)
    {
        try
        {
            await inner.WriteAsync(preface, timeout).ConfigureAwait(false);
            byte[] first = new byte[Limits.QuotedBytes];
            int read = await inner.ReadAtLeastAsync(first, FrameHeaderBytes, throwOnEndOfStream: false, timeout)
                .ConfigureAwait(false);
            return first.AsMemory(0, read);
        }
        catch (IOException reset) when (reset.InnerException is SocketException)
        {
            // A peer that closes the connection before it has read the whole preface resets it, which means the same.
            return default;
        }
    }

    private async ValueTask<int> ReadGreetingAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        await _greeted.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
        int count = Math.Min(buffer.Length, _unread.Length);
        _unread[..count].CopyTo(buffer);
        _unread = _unread[count..];
        return count;
    }
}

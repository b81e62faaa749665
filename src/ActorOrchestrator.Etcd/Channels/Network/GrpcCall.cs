using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Google.Protobuf;
using Grpc.Core;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>One call on a <see cref="GrpcLink"/>. It begins with its first message.</summary>
/// <remarks>Invariant: once the call is over or interrupted, no message is given to the connection. So
/// <see cref="MayHaveLeft"/> never turns true after the client has acted on it.</remarks>
[SuppressMessage("Design", "CA1001", Justification = "The source has neither a timer nor linked tokens.")]
internal sealed class GrpcCall(GrpcLink link, CallHead head, ICallSink sink) : IEtcdCall
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _stop = new();
    private Channel<Outgoing>? _requests;
    private TaskCompletionSource? _room;
    private CallEnd? _interruption;
    private long _unread;
    private volatile bool _isOver;
    private volatile bool _hasLeft;

    public bool MayHaveLeft => _hasLeft;

    public void Send(IMessage message, bool last)
    {
        ArgumentNullException.ThrowIfNull(message);
        var request = new Outgoing(this, message.ToByteArray());
        if (!head.Method.RequestStreams)
        {
            _ = RunAsync(request);
            return;
        }

        if (!Requests().TryWrite(request))
        {
            const string Text = "too many messages are waiting to be sent";
            Interrupt(GrpcEnds.NotReached(Text), GrpcEnds.Lost(GrpcStatusCode.Unavailable, Text));
        }

        if (last)
        {
            CompleteSending();
        }
    }

    public void CompleteSending() => Requests().TryComplete();

    public void Abort()
    {
        if (TryEnd())
        {
            _stop.Cancel();
        }
    }

    /// <summary>Ends the call, and tells its sink.</summary>
    /// <param name="ifUnsent">The end of a call of which nothing has left.</param>
    /// <param name="ifSent">The end of any other call; null lets it continue.</param>
    public void Interrupt(CallEnd ifUnsent, CallEnd? ifSent)
    {
        lock (_gate)
        {
            _interruption ??= _hasLeft ? ifSent : ifUnsent;
            if (_interruption is null)
            {
                return;
            }
        }

        _stop.Cancel();
    }

    public void Consumed(int bytes)
    {
        lock (_gate)
        {
            _unread -= bytes;
            if (_unread < Limits.UnreadBytes)
            {
                Interlocked.Exchange(ref _room, null)?.SetResult();
            }
        }
    }

    /// <summary>HttpClient asks for the body once it has a connection and a stream: before, nothing has left.</summary>
    /// <exception cref="OperationCanceledException">The call is over, and the client may know it as not sent.
    /// </exception>
    public void OnWriting()
    {
        lock (_gate)
        {
            _hasLeft = !_isOver && _interruption is null ? true : throw new OperationCanceledException();
        }
    }

    private bool TryEnd()
    {
        lock (_gate)
        {
            (bool wasOver, _isOver) = (_isOver, true);
            return !wasOver;
        }
    }

    private ChannelWriter<Outgoing> Requests()
    {
        if (_requests is null)
        {
            _requests = Channel.CreateBounded<Outgoing>(Limits.WaitingMessages);
            _ = RunAsync(null);
        }

        return _requests.Writer;
    }

    private async Task RunAsync(Outgoing? only)
    {
        CallEnd? end = null;
        Exception? failure = null;
        try
        {
            // The sink must not hear of the call inside Send, where the client may hold its locks.
            end = await CallAsync(only).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        }
        catch (Exception thrown)
        {
            failure = thrown;
        }

        link.Remove(this);
        if (!TryEnd())
        {
            return;
        }

        if (_requests is not null)
        {
            await _stop.CancelAsync().ConfigureAwait(false);
        }

        sink.OnEnd(end ?? _interruption ?? GrpcEnds.Of(failure!, _hasLeft));
    }

    private async Task<CallEnd> CallAsync(Outgoing? only)
    {
        if (only is null)
        {
            // A stream is opened under the client's locks, or on the thread of its lease timers.
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        }

        _stop.Token.ThrowIfCancellationRequested();
        if (link.Add(this) is not { } invoker)
        {
            return GrpcEnds.Closed;
        }

        Method<Outgoing, byte[]> method = GrpcMethods.Of(head.Method);
        Grpc.Core.CallOptions options = GrpcMethods.OptionsOf(head, _stop.Token);
        if (only is null)
        {
            using var duplex = invoker.AsyncDuplexStreamingCall(method, null, options);
            _ = WriteAsync(duplex.RequestStream);
            return await ReadAsync(duplex.ResponseHeadersAsync, duplex.ResponseStream).ConfigureAwait(false);
        }

        if (head.Method.ResponseStreams)
        {
            using var stream = invoker.AsyncServerStreamingCall(method, null, options, only);
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            return await ReadAsync(stream.ResponseHeadersAsync, stream.ResponseStream).ConfigureAwait(false);
        }

        using var unary = invoker.AsyncUnaryCall(method, null, options, only);
        return Deliver(await unary.ResponseAsync.ConfigureAwait(ConfigureAwaitOptions.ForceYielding)) ?? GrpcEnds.Ok;
    }

    private async Task WriteAsync(IClientStreamWriter<Outgoing> stream)
    {
        try
        {
            await foreach (Outgoing request in _requests!.Reader.ReadAllAsync(_stop.Token).ConfigureAwait(false))
            {
                await stream.WriteAsync(request, CancellationToken.None).ConfigureAwait(false);
            }

            await stream.CompleteAsync().ConfigureAwait(false);
        }
        catch (Exception ended) when (ended is RpcException or InvalidOperationException or OperationCanceledException
            or IOException)
        {
            // The reader learns how the call has ended.
        }
    }

    private async Task<CallEnd> ReadAsync(Task headers, IAsyncStreamReader<byte[]> stream)
    {
        // If the call fails before its headers, only they have the cause. The stream would report a cancellation.
        await headers.ConfigureAwait(false);
        while (await stream.MoveNext(CancellationToken.None).ConfigureAwait(false))
        {
            if (Deliver(stream.Current) is { } refused)
            {
                return refused;
            }

            await RoomAsync(stream.Current.Length).WaitAsync(_stop.Token).ConfigureAwait(false);
        }

        return GrpcEnds.Ok;
    }

    private Task RoomAsync(int delivered)
    {
        lock (_gate)
        {
            _unread += delivered;
            return head.ReadsSlowly && _unread >= Limits.UnreadBytes
                ? (_room = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task
                : Task.CompletedTask;
        }
    }

    /// <returns>The end of the call, if the message is too large.</returns>
    private CallEnd? Deliver(byte[] message)
    {
        if (message.Length > head.MaxReceiveBytes)
        {
            return GrpcEnds.TooLarge;
        }

        if (!_isOver)
        {
            sink.OnMessage(new ReadOnlySequence<byte>(message));
        }

        return null;
    }
}

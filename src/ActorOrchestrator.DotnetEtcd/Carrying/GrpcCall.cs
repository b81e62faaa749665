using System.Buffers;
using System.Threading.Channels;
using ActorOrchestrator.Etcd.Channels.H2;
using Google.Protobuf;
using Grpc.Core;

namespace ActorOrchestrator.DotnetEtcd.Carrying;

/// <summary>One call on a <see cref="CallInvoker"/>. It begins with its first message.</summary>
internal sealed class GrpcCall(Func<CallInvoker> invoker, CallHead head, ICallSink sink, CancellationToken closing)
    : IEtcdCall, IDisposable
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _abort = CancellationTokenSource.CreateLinkedTokenSource(closing);
    private Channel<Outgoing>? _requests;
    private TaskCompletionSource? _room;
    private long _unread;
    private volatile bool _isOver;
    private volatile bool _hasLeft;
    private bool _isOverrun;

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

        if (!Requests().TryWrite(request) && !_isOver)
        {
            _isOverrun = true;
            Cancel();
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
            Dispose();
        }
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
            _hasLeft = !_isOver ? true : throw new OperationCanceledException();
        }
    }

    public void Dispose()
    {
        Cancel();
        _abort.Dispose();
    }

    private void Cancel()
    {
        try
        {
            _abort.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The call has ended by itself at this moment.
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
        // The sink must not hear of the call inside Send, where the client holds its locks.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        CallEnd end;
        try
        {
            end = await CallAsync(only, _abort.Token).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            // From here on nothing can leave, so what is known stays true.
            if (TryEnd())
            {
                Dispose();
                sink.OnEnd(_isOverrun
                    ? CallEnds.Lost(GrpcStatusCode.Unavailable, "too many messages are waiting to be sent")
                    : GrpcEnds.Of(failure, _hasLeft, closing.IsCancellationRequested));
            }

            return;
        }

        if (TryEnd())
        {
            Dispose();
            sink.OnEnd(end);
        }
    }

    private async Task<CallEnd> CallAsync(Outgoing? only, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        Method<Outgoing, byte[]> method = GrpcMethods.Of(head.Method);
        Grpc.Core.CallOptions options = GrpcMethods.OptionsOf(head, stop);
        if (only is null)
        {
            using var duplex = invoker().AsyncDuplexStreamingCall(method, null, options);
            _ = WriteAsync(duplex.RequestStream, stop);
            return await ReadAsync(duplex.ResponseStream, stop).ConfigureAwait(false);
        }

        if (head.Method.ResponseStreams)
        {
            using var stream = invoker().AsyncServerStreamingCall(method, null, options, only);
            return await ReadAsync(stream.ResponseStream, stop).ConfigureAwait(false);
        }

        using var unary = invoker().AsyncUnaryCall(method, null, options, only);
        return Deliver(await unary.ResponseAsync.ConfigureAwait(false)) ?? CallEnds.Answered(GrpcStatusCode.OK, "");
    }

    private async Task WriteAsync(IClientStreamWriter<Outgoing> stream, CancellationToken stop)
    {
        try
        {
            await foreach (Outgoing request in _requests!.Reader.ReadAllAsync(stop).ConfigureAwait(false))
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

    private async Task<CallEnd> ReadAsync(IAsyncStreamReader<byte[]> stream, CancellationToken stop)
    {
        while (await stream.MoveNext(CancellationToken.None).ConfigureAwait(false))
        {
            if (Deliver(stream.Current) is { } refused)
            {
                return refused;
            }

            await RoomAsync(stream.Current.Length).WaitAsync(stop).ConfigureAwait(false);
        }

        return CallEnds.Answered(GrpcStatusCode.OK, "");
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

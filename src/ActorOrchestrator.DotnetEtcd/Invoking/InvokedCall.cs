using System.Buffers;
using System.Threading.Channels;
using Google.Protobuf;
using Grpc.Core;

namespace ActorOrchestrator.DotnetEtcd.Invoking;

/// <summary>One call of a generated client on a transport: both its streams, its deadline and its status.</summary>
internal sealed class InvokedCall<TRequest, TResponse>
    : DeserializationContext, ICallSink, IAsyncStreamReader<TResponse>, IClientStreamWriter<TRequest>, IDisposable
{
    // The transport's window bounds it: a message counts as used up only when it is read.
    private readonly Channel<(TResponse Message, int Bytes)> _responses =
        Channel.CreateUnbounded<(TResponse, int)>(new UnboundedChannelOptions { SingleReader = true });

    private readonly Lock _gate = new();
    private readonly Marshaller<TResponse> _marshaller;
    private readonly IEtcdCall _call;
    private readonly CancellationTokenRegistration _cancel;
    private readonly ITimer? _deadline;
    private ReadOnlySequence<byte> _payload;
    private Status? _status;
    private bool _isHalfClosed;

    public InvokedCall(
        Marshaller<TResponse> marshaller, Func<ICallSink, IEtcdCall> open, TimeSpan timeout, CancellationToken cancel)
    {
        _marshaller = marshaller;
        _call = open(this);
        _cancel = cancel.Register(Dispose);
        if (timeout == TimeSpan.Zero)
        {
            Abort(new Status(StatusCode.DeadlineExceeded, ""));
        }
        else if (timeout != Timeout.InfiniteTimeSpan && !cancel.IsCancellationRequested)
        {
            _deadline = EtcdDefaults.Clock.CreateTimer(
                _ => Abort(new Status(StatusCode.DeadlineExceeded, "")), null, timeout, Timeout.InfiniteTimeSpan);
        }
    }

    /// <exception cref="InvalidOperationException">The call has not ended.</exception>
    public Status Status => Ended ?? throw new InvalidOperationException("The call has not ended.");

    public TResponse Current { get; private set; } = default!;

    public WriteOptions? WriteOptions { get; set; }

    public override int PayloadLength => (int)_payload.Length;

    private Status? Ended
    {
        get
        {
            lock (_gate)
            {
                return _status;
            }
        }
    }

    public override byte[] PayloadAsNewBuffer() => _payload.ToArray();

    public override ReadOnlySequence<byte> PayloadAsReadOnlySequence() => _payload;

    public void Send(TRequest request, bool last)
    {
        _call.Send(
            request as IMessage ?? throw new ArgumentException("Not a protobuf message.", nameof(request)), last);
        _isHalfClosed = last;
    }

    public Task WriteAsync(TRequest message) => WriteAsync(message, CancellationToken.None);

    public Task WriteAsync(TRequest message, CancellationToken cancellationToken)
    {
        if (Ended is { } status)
        {
            return Task.FromException(new RpcException(status));
        }

        if (_isHalfClosed)
        {
            return Task.FromException(new InvalidOperationException("The request stream is complete."));
        }

        Send(message, last: false);
        return Task.CompletedTask;
    }

    public Task CompleteAsync()
    {
        if (!Interlocked.Exchange(ref _isHalfClosed, true))
        {
            _call.CompleteSending();
        }

        return Task.CompletedTask;
    }

    public async Task<TResponse> OnlyAsync()
    {
        bool isAnswered = await MoveNext(CancellationToken.None).ConfigureAwait(false);
        TResponse answer = Current;
        return isAnswered && !await MoveNext(CancellationToken.None).ConfigureAwait(false)
            ? answer
            : throw new RpcException(new Status(StatusCode.Internal, "The call did not have exactly one answer."));
    }

    /// <summary>Cancelling a read cancels the call, as on a channel.</summary>
    public async Task<bool> MoveNext(CancellationToken cancellationToken)
    {
        using CancellationTokenRegistration cancel = cancellationToken.Register(Dispose);
        if (await _responses.Reader.WaitToReadAsync(CancellationToken.None).ConfigureAwait(false)
            && _responses.Reader.TryRead(out (TResponse Message, int Bytes) next))
        {
            Current = next.Message;
            _call.Consumed(next.Bytes);
            return true;
        }

        return Status.StatusCode is StatusCode.OK ? false : throw new RpcException(Status);
    }

    public void OnMessage(ReadOnlySequence<byte> message)
    {
        try
        {
            _payload = message;
            _responses.Writer.TryWrite((_marshaller.ContextualDeserializer(this), PayloadLength));
        }
        catch (Exception unreadable)
        {
            Abort(new Status(StatusCode.Internal, "The answer cannot be read.", unreadable));
        }
        finally
        {
            _payload = default;
        }
    }

    public void OnEnd(in CallEnd end) => End(new Status((StatusCode)(int)end.Status, end.Text, end.Cause));

    public void Dispose() => Abort(Status.DefaultCancelled);

    private void Abort(Status status)
    {
        _call.Abort();
        End(status);
    }

    private void End(Status status)
    {
        lock (_gate)
        {
            _status ??= status;
        }

        _responses.Writer.TryComplete();
        _cancel.Unregister();
        _deadline?.Dispose();
    }
}

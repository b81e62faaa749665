using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>A call in the process with several messages: the client's side and the server's.</summary>
internal sealed partial class InProcessStream : IEtcdCall
{
    // As a stream over HTTP/2 (G14).
    private const int Window = 1024 * 1024;

    // A client that sends on without being read: over a socket it would have to wait.
    private const int WaitingMax = 100_000;

    private readonly Lock _gate = new();
    private readonly InProcessTransport _transport;
    private readonly ServedMethod _served;
    private readonly ServerCall _call;
    private readonly CallLife _life;
    private readonly InProcessSink _sink;
    private readonly bool _readsSlowly;
    private readonly Queue<IMessage> _requests = new();
    private readonly Queue<Reply> _replies = new();
    private TaskCompletionSource? _reader;
    private TaskCompletionSource? _writer;
    private CancellationTokenRegistration _onDispose;
    private CancellationTokenRegistration _onOver;
    private bool _isHalfClosed;
    private int _unread;

    public InProcessStream(
        InProcessTransport transport,
        ServedMethod served,
        in CallHead head,
        ServerCall call,
        CallLife life,
        ICallSink sink)
    {
        _transport = transport;
        _served = served;
        _call = call;
        _life = life;
        _sink = new InProcessSink(sink, head.MaxReceiveBytes);
        _readsSlowly = head.ReadsSlowly;
    }

    /// <inheritdoc/>
    public bool MayHaveLeft { get; private set; }

    /// <inheritdoc/>
    public void Send(IMessage message, bool last)
    {
        if (_sink.IsOver)
        {
            return;
        }

        IMessage request;
        try
        {
            request = InProcessRequest.Copy(message, _served.Method.RequestReader, _transport.MaxMessageBytes);
        }
        catch (GrpcFrameException e)
        {
            // Posted, since clients send while they hold locks that they need to hear of the end.
            _transport.Post(() => Break(new CallOutcome(e.Status, e.Text)));
            return;
        }

        Take(request, last);
    }

    /// <inheritdoc/>
    public void CompleteSending() => Take(request: null, last: true);

    /// <inheritdoc/>
    public void Abort()
    {
        if (_sink.Abort())
        {
            _transport.Post(() => _life.End(CallOver.ClientGone));
        }
    }

    /// <inheritdoc/>
    public void Consumed(int bytes)
    {
        lock (_gate)
        {
            _unread -= _readsSlowly ? bytes : 0;
            Wake(ref _writer);
        }
    }

    private void Take(IMessage? request, bool last)
    {
        bool isFirst;
        lock (_gate)
        {
            isFirst = !MayHaveLeft;
            MayHaveLeft = true;
            if (request is not null)
            {
                _requests.Enqueue(request);
            }

            _isHalfClosed |= last;
            if (_requests.Count > WaitingMax)
            {
                _transport.Post(() => Break(new CallOutcome(
                    GrpcStatusCode.ResourceExhausted, "too many messages are waiting to be read")));
            }

            Wake(ref _reader);
        }

        if (isFirst)
        {
            _transport.Post(() => _ = ServeAsync());
        }
    }

    private void Break(in CallOutcome outcome)
    {
        _sink.End(InProcessEnds.Of(outcome));
        _life.End(CallOver.ClientGone);
    }

    private Task Wait(ref TaskCompletionSource? waiter) => (waiter ??= _transport.NewWaiter()).Task;

    private void Wake(ref TaskCompletionSource? waiter)
    {
        if (waiter is { } waiting)
        {
            waiter = null;
            _transport.Wake(waiting);
        }
    }

    private void WakeAll()
    {
        lock (_gate)
        {
            Wake(ref _reader);
            Wake(ref _writer);
        }
    }
}

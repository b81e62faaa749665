using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>A call in the process with one request and one response.</summary>
internal sealed class InProcessCall : IEtcdCall
{
    private readonly InProcessTransport _transport;
    private readonly ServedMethod _served;
    private readonly ServerCall _call;
    private readonly CallLife _life;
    private readonly InProcessSink _sink;
    private CancellationTokenRegistration _onDispose;

    public InProcessCall(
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
    }

    /// <inheritdoc/>
    public bool MayHaveLeft { get; private set; }

    /// <inheritdoc/>
    public void Send(IMessage message, bool last)
    {
        // Set before the look at the sink, whose lock orders the two: who aborts too late for that look sees this.
        (bool isFirst, MayHaveLeft) = (!MayHaveLeft, true);
        if (isFirst && !_sink.IsOver)
        {
            _onDispose = _transport.Disposed.UnsafeRegister(
                static call => ((InProcessCall)call!)._sink.End(InProcessEnds.Closed), this);
            _ = ServeAsync(message);
        }
    }

    /// <inheritdoc/>
    public void CompleteSending()
    {
        // The request was the last message.
    }

    /// <inheritdoc/>
    public void Abort()
    {
        if (_sink.Abort())
        {
            _life.End(CallOver.ClientGone);
        }
    }

    /// <inheritdoc/>
    public void Consumed(int bytes)
    {
        // One response needs no window.
    }

    private async Task ServeAsync(IMessage message)
    {
        _transport.Ledger.Began(_served);
        CallOutcome outcome = default;
        Reply reply = default;
        try
        {
            IMessage request = InProcessRequest.Copy(
                message, _served.Method.RequestReader, _transport.MaxMessageBytes);
            if (_transport.LeavesCallersThread)
            {
                await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }

            reply = await _transport.Services.CallAsync(_served.Method, request, _call).ConfigureAwait(false);
            _transport.Ledger.Ended(_served, GrpcStatusCode.OK, _life, request);
        }
        catch (Exception e)
        {
            outcome = _transport.Ledger.Failed(_served, e, _life);
        }

        _ = _life.TryEnd();
        _onDispose.Unregister();
        if (outcome.Status is GrpcStatusCode.OK)
        {
            _sink.Tell(reply);
        }

        _sink.End(InProcessEnds.Of(outcome));
    }
}

using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <content>The server's side.</content>
internal sealed partial class InProcessStream : IServerStream
{
    /// <inheritdoc/>
    public async ValueTask<IMessage?> ReadAsync()
    {
        while (true)
        {
            Task arrival;
            lock (_gate)
            {
                ThrowIfOver();
                if (_requests.TryDequeue(out IMessage? request))
                {
                    _transport.Ledger.Figures.Received(_served);
                    return request;
                }

                if (_isHalfClosed)
                {
                    return null;
                }

                arrival = Wait(ref _reader);
            }

            await arrival.ConfigureAwait(false);
        }
    }

    /// <inheritdoc/>
    public void Write(Reply reply)
    {
        _transport.Ledger.Figures.Sent(_served);
        lock (_gate)
        {
            _replies.Enqueue(reply);
        }
    }

    /// <inheritdoc/>
    public async ValueTask FlushAsync()
    {
        while (true)
        {
            Task? room = null;
            Reply reply = default;
            lock (_gate)
            {
                ThrowIfOver();
                if (_unread >= Window)
                {
                    room = Wait(ref _writer);
                }
                else if (!_replies.TryDequeue(out reply))
                {
                    return;
                }
            }

            if (room is null)
            {
                Tell(reply);
            }
            else
            {
                await room.ConfigureAwait(false);
            }
        }
    }

    private async Task ServeAsync()
    {
        _transport.Ledger.Began(_served);
        _onDispose = _transport.Disposed.UnsafeRegister(
            static stream => ((InProcessStream)stream!)._sink.End(InProcessEnds.Closed), this);
        _onOver = _life.Cancelled.UnsafeRegister(static stream => ((InProcessStream)stream!).WakeAll(), this);
        CallOutcome outcome = default;
        try
        {
            await _transport.Services.StreamAsync(_served.Method, this, _call).ConfigureAwait(false);
            _transport.Ledger.Ended(_served, GrpcStatusCode.OK, _life);
        }
        catch (Exception e)
        {
            outcome = _transport.Ledger.Failed(_served, e, _life);
        }

        _onOver.Unregister();
        _onDispose.Unregister();
        _ = _life.TryEnd();

        // What was written before the end comes before it.
        while (_replies.TryDequeue(out Reply reply))
        {
            Tell(reply);
        }

        _sink.End(InProcessEnds.Of(outcome));
    }

    private void Tell(in Reply reply)
    {
        int size = _sink.Tell(reply);
        lock (_gate)
        {
            _unread += _readsSlowly ? size : 0;
        }
    }

    private void ThrowIfOver()
    {
        if (_life.Over is not CallOver.No)
        {
            throw new OperationCanceledException("The call has ended.", _life.Cancelled);
        }
    }
}

using System.Buffers;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>Tells the client's side of a call in the process what comes: never twice at a time, and nothing after the
/// end.</summary>
internal sealed class InProcessSink(ICallSink sink, int maxMessageBytes)
{
    private readonly Lock _gate = new();
    private bool _isOver;
    private bool _isCalling;
    private CallEnd? _waitingEnd;

    /// <summary>Whether the client has had its end, or wants none.</summary>
    public bool IsOver
    {
        get
        {
            lock (_gate)
            {
                return _isOver;
            }
        }
    }

    /// <summary>The client wants no more.</summary>
    /// <returns>False if the call was over.</returns>
    public bool Abort()
    {
        lock (_gate)
        {
            bool wasOpen = !_isOver;
            _isOver = true;
            return wasOpen;
        }
    }

    /// <summary>Tells a message.</summary>
    /// <returns>How many bytes it took; 0 if the call is over.</returns>
    public int Tell(in Reply reply)
    {
        int size = reply.CalculateSize();
        if (size > maxMessageBytes)
        {
            string text = $"grpc: received message larger than max ({size} vs. {maxMessageBytes})";
            End(new CallEnd(
                GrpcStatusCode.ResourceExhausted, text, SendState.MaybeSent, CallFailure.TooLarge));
            return 0;
        }

        lock (_gate)
        {
            if (_isOver)
            {
                return 0;
            }

            _isCalling = true;
        }

        using (var bytes = new PooledWriter(size))
        {
            reply.WriteTo(bytes);
            sink.OnMessage(new ReadOnlySequence<byte>(bytes.Written));
        }

        CallEnd? end;
        lock (_gate)
        {
            _isCalling = false;
            end = _waitingEnd;
        }

        if (end is { } waiting)
        {
            sink.OnEnd(waiting);
        }

        return size;
    }

    /// <summary>Tells the end.</summary>
    public void End(in CallEnd end)
    {
        lock (_gate)
        {
            if (_isOver)
            {
                return;
            }

            _isOver = true;
            if (_isCalling)
            {
                // Whoever is telling a message tells it then.
                _waitingEnd = end;
                return;
            }
        }

        sink.OnEnd(end);
    }
}

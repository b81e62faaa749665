using System.Buffers;
using ActorOrchestrator.Etcd;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The connection of one host to etcd, which can be cut. It notes the leases that the host asks for.</summary>
/// <remarks>While it is cut, calls are silent. They fail only when it is healed, so that the client's backoff has not
/// grown by then.</remarks>
internal sealed class HostLink(IEtcdTransport inner) : IEtcdTransport
{
    private readonly Lock _lock = new();
    private readonly HashSet<Call> _open = [];
    private readonly HashSet<long> _leases = [];
    private volatile bool _isCut;

    public bool SingleThreaded => false;

    public bool IsCut => _isCut;

    public IEtcdCall Open(EtcdEndpoint endpoint, in CallHead head, ICallSink sink)
    {
        var call = new Call(this, sink);
        call.Inner = inner.Open(endpoint, head, call);
        return call;
    }

    /// <returns>The leases that the host may have. It gets no more until it is healed.</returns>
    public long[] Cut()
    {
        Call[] open;
        long[] leases;
        lock (_lock)
        {
            (_isCut, open, leases) = (true, [.. _open], [.. _leases]);
            Array.ForEach(open, call => call.IsSevered = true);
        }

        Array.ForEach(open, call => call.Inner.Abort());
        return leases;
    }

    public void Forget(long lease)
    {
        lock (_lock)
        {
            _leases.Remove(lease);
        }
    }

    public void Heal()
    {
        Call[] severed;
        lock (_lock)
        {
            (_isCut, severed) = (false, [.. _open.Where(call => call.IsSevered)]);
            _open.ExceptWith(severed);
        }

        Array.ForEach(severed, call => call.Break());
    }

    public ValueTask DisposeAsync()
    {
        Heal();
        return inner.DisposeAsync();
    }

    // A call counts from its first message on: its sink must not be called before Open has returned.
    private bool Admit(Call call, IMessage? message)
    {
        lock (_lock)
        {
            if (!call.IsKnown)
            {
                (call.IsKnown, call.IsSevered) = (true, _isCut);
                _open.Add(call);
            }

            if (!call.IsSevered && message is LeaseGrantRequest grant)
            {
                _leases.Add(grant.ID);
            }

            return !call.IsSevered;
        }
    }

    private void Remove(Call call)
    {
        lock (_lock)
        {
            call.IsKnown = true;
            _open.Remove(call);
        }
    }

    private sealed class Call(HostLink link, ICallSink sink) : IEtcdCall, ICallSink
    {
        // Calls of the sink never overlap, and none follows its end.
        private readonly Lock _delivering = new();
        private volatile bool _isSevered;
        private volatile bool _isOver;

        public IEtcdCall Inner { get; set; } = null!;

        public bool IsKnown { get; set; }

        public bool IsSevered { get => _isSevered; set => _isSevered = value; }

        public bool MayHaveLeft => Inner.MayHaveLeft;

        public void Send(IMessage message, bool last)
        {
            if (link.Admit(this, message))
            {
                Inner.Send(message, last);
            }
        }

        public void CompleteSending()
        {
            if (link.Admit(this, null))
            {
                Inner.CompleteSending();
            }
        }

        public void Consumed(int bytes) => Inner.Consumed(bytes);

        public void Abort()
        {
            _isOver = true;
            link.Remove(this);
            Inner.Abort();
        }

        public void OnMessage(ReadOnlySequence<byte> message)
        {
            lock (_delivering)
            {
                if (!_isSevered && !_isOver)
                {
                    sink.OnMessage(message);
                }
            }
        }

        public void OnEnd(in CallEnd end)
        {
            if (!_isSevered)
            {
                link.Remove(this);
                End(end);
            }
        }

        public void Break()
        {
            const string Text = "the test had cut the host off";
            Inner.Abort();
            End(MayHaveLeft
                ? new CallEnd(GrpcStatusCode.Unavailable, Text, SendState.MaybeSent, CallFailure.Lost)
                : new CallEnd(GrpcStatusCode.Unavailable, Text, SendState.NotSent, CallFailure.NotReached));
        }

        private void End(in CallEnd end)
        {
            lock (_delivering)
            {
                if (!_isOver)
                {
                    _isOver = true;
                    sink.OnEnd(end);
                }
            }
        }
    }
}

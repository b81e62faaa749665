using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.Testing.Model.Members;
using ActorOrchestrator.Testing.Virtual;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Serving;

/// <summary>A call with several messages, as the services of a member see it.</summary>
/// <param name="pump">The way into the member.</param>
/// <param name="call">Whose messages.</param>
/// <param name="onReply">Gets what the member writes, outside of the member.</param>
/// <param name="isFull">Whether the member has to wait before it writes more.</param>
internal sealed class MemberStream(Pump pump, ModelCall call, Action<Reply> onReply, Func<bool> isFull) : IServerStream
{
    private readonly Queue<IMessage?> _requests = [];
    private VirtualWait? _reading;
    private VirtualWait? _flushing;

    /// <summary>Hands a message to the member.</summary>
    /// <param name="request">Null when the client will send no more.</param>
    public void Push(IMessage? request)
    {
        if (_requests.Count >= RequestQueue.WaitingMax)
        {
            RequestQueue.Overflow(call);
            return;
        }

        _requests.Enqueue(request);
        Release(ref _reading);
    }

    /// <summary>Lets the member write on, if there is room now.</summary>
    public void Resume()
    {
        if (!isFull())
        {
            Release(ref _flushing);
        }
    }

    public async ValueTask<IMessage?> ReadAsync()
    {
        if (_requests.Count == 0)
        {
            _reading = new VirtualWait();
            await _reading.Until(static () => { }, call.Gone).ConfigureAwait(false);
        }

        // The end stays: it may be read again.
        return _requests.Peek() is null ? null : _requests.Dequeue();
    }

    public void Write(Reply reply) => pump.Leave(() => onReply(reply));

    public ValueTask FlushAsync()
    {
        call.Gone.ThrowIfCancellationRequested();
        if (!isFull())
        {
            return ValueTask.CompletedTask;
        }

        _flushing = new VirtualWait();
        return new ValueTask(_flushing.Until(static () => { }, call.Gone));
    }

    private void Release(ref VirtualWait? field)
    {
        if (field is { } wait)
        {
            field = null;
            pump.Enter(wait.Release);
        }
    }
}

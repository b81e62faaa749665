using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>Reads a client's messages one ahead, so that one loop can wait for them and for other things.</summary>
/// <param name="stream">Nobody else reads it.</param>
/// <param name="alarm">Is called when there is a message after there was none.</param>
internal sealed class ReadAhead(IServerStream stream, WakeUp alarm)
{
    private Task<IMessage?>? _next;

    /// <summary>Whether the client will send no more.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Takes the next message, if it is there.</summary>
    /// <exception cref="OperationCanceledException">The call is over.</exception>
    public IMessage? TryRead()
    {
        if (IsOver)
        {
            return null;
        }

        if (_next is null)
        {
            _next = stream.ReadAsync().AsTask();
            if (!_next.IsCompleted)
            {
                _next.ConfigureAwait(false).GetAwaiter().UnsafeOnCompleted(alarm.Call);
            }
        }

        if (!_next.IsCompleted)
        {
            return null;
        }

        IMessage? message = _next.GetAwaiter().GetResult();
        _next = null;
        IsOver = message is null;
        return message;
    }
}

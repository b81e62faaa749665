using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.Testing.Model.Faults;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Serving;

/// <summary>The messages of a stream: served one after the other, with their faults.</summary>
/// <param name="kernel">Whose.</param>
/// <param name="call">Whose messages.</param>
/// <param name="serve">Serves one and gives its answer, if it has one.</param>
/// <param name="onEnd">Called when the client has sent its last message, and all are served.</param>
internal sealed class RequestQueue(
    ModelKernel kernel, ModelCall call, Func<IMessage, Task<IMessage?>> serve, Action onEnd)
{
    /// <summary>For a client that sends on without an answer: real streams stop at their window.</summary>
    public const int WaitingMax = 100_000;

    private readonly Queue<IMessage> _waiting = [];
    private bool _busy;
    private bool _halfClosed;

    /// <summary>Ends a call that has reached <see cref="WaitingMax"/>.</summary>
    public static void Overflow(ModelCall call) =>
        call.End(GrpcStatusCode.ResourceExhausted, "too many messages are waiting for their answer");

    public void Add(IMessage request)
    {
        if (_waiting.Count >= WaitingMax)
        {
            Overflow(call);
            return;
        }

        _waiting.Enqueue(request);
        if (!_busy)
        {
            _ = kernel.Dispatcher.GuardAsync(call, WorkAsync());
        }
    }

    /// <summary>What is outstanding is served, then the member hears of the end.</summary>
    public void HalfClose()
    {
        _halfClosed = true;
        if (!_busy)
        {
            onEnd();
        }
    }

    public void Clear() => _waiting.Clear();

    private async Task WorkAsync()
    {
        _busy = true;
        try
        {
            while (_waiting.TryDequeue(out IMessage? request))
            {
                await ServeAsync(request).ConfigureAwait(false);
            }

            if (_halfClosed)
            {
                onEnd();
            }
        }
        finally
        {
            _busy = false;
        }
    }

    private async Task ServeAsync(IMessage request)
    {
        var faults = new CallFaults(kernel, call, kernel.Faults.OnCall(call, request));
        if (!await faults.BeforeAsync().ConfigureAwait(false))
        {
            return;
        }

        IMessage? response = await serve(request).ConfigureAwait(false);
        kernel.Overtakes.Passed();
        if (await faults.AfterAsync(response).ConfigureAwait(false) && response is not null)
        {
            call.Respond(new Reply(response));
        }
    }
}

using System.Threading.Tasks.Sources;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>Lets one loop sleep until somebody has something for it.</summary>
/// <remarks><para>Any thread may call; one waits. A call while nobody waits counts for the next wait, and several count
/// as one. It may wake without need.</para></remarks>
internal sealed class WakeUp : IValueTaskSource
{
    private const int Silent = 0, Called = 1, Awaited = 2;

    private ManualResetValueTaskSourceCore<bool> _core;
    private int _state;

    /// <param name="singleThreaded">Whether the loop goes on inside <see cref="Call"/>, and not by the thread
    /// pool.</param>
    public WakeUp(bool singleThreaded) => _core.RunContinuationsAsynchronously = !singleThreaded;

    /// <summary>Wakes the loop.</summary>
    public void Call()
    {
        // If another caller is faster, the loop has not looked yet at what this one brought either.
        if (Interlocked.CompareExchange(ref _state, Called, Silent) == Awaited
            && Interlocked.CompareExchange(ref _state, Silent, Awaited) == Awaited)
        {
            _core.SetResult(true);
        }
    }

    /// <summary>Wakes the loop when a token is cancelled.</summary>
    public CancellationTokenRegistration CallOn(CancellationToken token) =>
        token.UnsafeRegister(static state => (state as WakeUp)?.Call(), this);

    /// <summary>Completes when somebody has called since the last wait.</summary>
    public ValueTask WaitAsync()
    {
        _core.Reset();
        if (Interlocked.CompareExchange(ref _state, Awaited, Silent) == Silent)
        {
            return new ValueTask(this, _core.Version);
        }

        // A full fence: if the loop looked for work before this is visible, a call in between would be lost.
        Interlocked.Exchange(ref _state, Silent);
        return ValueTask.CompletedTask;
    }

    void IValueTaskSource.GetResult(short token) => _core.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource.GetStatus(short token) => _core.GetStatus(token);

    void IValueTaskSource.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _core.OnCompleted(continuation, state, token, flags);
}

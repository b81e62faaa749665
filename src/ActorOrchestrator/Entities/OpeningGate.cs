namespace ActorOrchestrator.Entities;

/// <summary>Lets only a few partitions of a process read their ids at once. Thread-safe.</summary>
/// <remarks>The reads share one connection. If all partitions read together, each request gets so little of it that it
/// misses its deadline, and no partition opens before the last one.</remarks>
/// <param name="continuations">Keeps the partitions that have waited inside a simulation.</param>
internal sealed class OpeningGate(TaskCreationOptions continuations)
{
    public const int MaxReaders = 4;

    private readonly Lock _lock = new();
    private readonly Queue<TaskCompletionSource> _urgent = new();
    private readonly Queue<TaskCompletionSource> _others = new();
    private int _readers;

    /// <summary>Unless it is cancelled, <see cref="Leave"/> must follow.</summary>
    /// <param name="isUrgent">Whether it goes before all that are not.</param>
    public async Task EnterAsync(bool isUrgent, CancellationToken cancel)
    {
        var turn = new TaskCompletionSource(continuations);
        lock (_lock)
        {
            if (_readers < MaxReaders)
            {
                _readers++;
                return;
            }

            (isUrgent ? _urgent : _others).Enqueue(turn);
        }

        using (cancel.UnsafeRegister(_ => turn.TrySetCanceled(cancel), state: null))
        {
            await turn.Task.ConfigureAwait(false);
        }
    }

    public void Leave()
    {
        TaskCompletionSource? next;
        do
        {
            lock (_lock)
            {
                if (!_urgent.TryDequeue(out next) && !_others.TryDequeue(out next))
                {
                    _readers--;
                    return;
                }
            }
        }
        while (!next.TrySetResult());
    }
}

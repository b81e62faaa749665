namespace ActorOrchestrator.MySql.Sources;

/// <summary>Asks a question again and again beside a reader, which never waits for the answer.</summary>
/// <param name="time">The clock.</param>
/// <param name="interval">From the last answer, or from now, to the next question.</param>
internal sealed class Poller<T>(TimeProvider time, TimeSpan interval) : IAsyncDisposable
    where T : class
{
    private readonly CancellationTokenSource _stop = new();
    private long _answeredAt = time.GetTimestamp();
    private long _askedAt;
    private Task<T>? _pending;

    /// <summary>For how long the question that is under way has had no answer.</summary>
    public TimeSpan Unanswered => _pending is { IsCompleted: false } ? time.GetElapsedTime(_askedAt) : TimeSpan.Zero;

    /// <summary>Asks if that is due, and takes an answer that has come; a failure is thrown here.</summary>
    /// <returns>Null while there is no new answer.</returns>
    public ValueTask<T?> PollAsync<TState>(TState state, Func<TState, CancellationToken, Task<T>> ask)
    {
        if (_pending is null && time.GetElapsedTime(_answeredAt) >= interval)
        {
            _askedAt = time.GetTimestamp();
            _pending = ask(state, _stop.Token);
        }

        return _pending is { IsCompleted: true } ? TakeAsync() : default;
    }

    /// <summary>Waits for the question that is under way.</summary>
    /// <returns>Null if there is none.</returns>
    public async ValueTask<T?> TakeAsync()
    {
        if (_pending is not { } pending)
        {
            return null;
        }

        T answer = await pending.ConfigureAwait(false);
        (_pending, _answeredAt) = (null, time.GetTimestamp());
        return answer;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await (_pending ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }
}

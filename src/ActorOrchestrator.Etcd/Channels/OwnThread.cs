namespace ActorOrchestrator.Etcd.Channels;

/// <summary>Runs work that must not wait for the thread pool, which the application may have filled.</summary>
internal static class OwnThread
{
    /// <summary>Runs work that may block on a new background thread.</summary>
    public static Task<T> RunAsync<T>(Func<T> work) => Task.Factory.StartNew(
        work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <inheritdoc cref="RunAsync{T}"/>
    public static Task RunAsync(Action work) => Task.Factory.StartNew(
        work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}

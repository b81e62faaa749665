namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Runs calls of librdkafka that wait for a broker on threads of their own. Many feeds whose brokers are away
/// would otherwise hold all threads of the pool, which the capture's session needs.</summary>
internal static class Blocking
{
    public static Task RunAsync(Action call) =>
        Task.Factory.StartNew(call, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    public static Task<T> RunAsync<T>(Func<T> call) =>
        Task.Factory.StartNew(call, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>Keeps a job that is a method on the thread of its simulated process. A cancelled <c>Task.Delay</c> would
/// continue on the thread pool, beside the simulation.</summary>
internal sealed class JobContext(SimulatedLoops process) : SynchronizationContext
{
    public override void Post(SendOrPostCallback d, object? state) => process.Soon(() => Inside(() => d(state)));

    /// <returns>Completes outside this context, so that the orchestrator's continuations run at once.</returns>
    public Task RunAsync(Func<Task> job)
    {
        var ended = new TaskCompletionSource();
        Inside(() => _ = WatchAsync());
        return ended.Task;

        async Task WatchAsync()
        {
            try
            {
                await job().ConfigureAwait(true);
                process.Soon(ended.SetResult);
            }
            catch (Exception fault)
            {
                process.Soon(() => ended.SetException(fault));
            }
        }
    }

    private void Inside(Action action)
    {
        SynchronizationContext? before = Current;
        SetSynchronizationContext(this);
        try
        {
            action();
        }
        finally
        {
            SetSynchronizationContext(before);
        }
    }
}

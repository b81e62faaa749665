using System.Collections.Concurrent;

namespace ActorOrchestrator.Deployment.Tests;

/// <summary>Clients that write one new name after the other, until they are stopped.</summary>
internal sealed class Writers : IAsyncDisposable
{
    private const int Count = 4;

    // Some writes are always in flight, and the processors stay free for the servers.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    private readonly ConcurrentQueue<string> _acknowledged = new();
    private readonly Task _running;
    private volatile bool _isStopped;

    /// <param name="write">Writes a name, and tells whether that was acknowledged; if not, it is written again.</param>
    public Writers(Func<string, Task<bool>> write) =>
        _running = Task.WhenAll(Enumerable.Range(0, Count).Select(writer => Task.Run(() => RunAsync(writer, write))));

    /// <summary>Waits until so many further writes are acknowledged.</summary>
    public async Task MoreAsync(int count)
    {
        int goal = _acknowledged.Count + count;
        await RealTime.UntilAsync(() => _acknowledged.Count >= goal || _running.IsCompleted);
        await (_running.IsCompleted ? _running : Task.CompletedTask);
    }

    /// <summary>Lets each finish its write, and tells all names in order.</summary>
    public async Task<ImmutableArray<string>> StopAsync()
    {
        _isStopped = true;
        await _running;
        return [.. _acknowledged.Order(StringComparer.Ordinal)];
    }

    public async ValueTask DisposeAsync()
    {
        _isStopped = true;
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RunAsync(int writer, Func<string, Task<bool>> write)
    {
        for (int number = 0; !_isStopped; number++)
        {
            string name = $"w{writer}-{number}";
            await RealTime.UntilAsync(() => write(name));
            _acknowledged.Enqueue(name);
            await RealTime.DelayAsync(Pause);
        }
    }
}

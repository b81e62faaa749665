using ActorOrchestrator.TestSupport;

namespace Benchmarks.Wide;

/// <summary>Counts what handlers have done, so that a row can wait for work that has no reply.</summary>
internal sealed class Tally
{
    private long _count;

    public bool IsBroken { get; set; }

    public void Add(int count) => Interlocked.Add(ref _count, count);

    /// <summary>Starts work, and waits until it has counted so many times.</summary>
    public async Task AwaitAsync(int count, Func<Task> start)
    {
        long goal = Interlocked.Read(ref _count) + count;
        await start();
        await RealTime.UntilAsync(
            () => Task.FromResult(Interlocked.Read(ref _count) >= goal), every: TimeSpan.FromMilliseconds(5));
    }
}

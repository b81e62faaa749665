namespace ActorOrchestrator.TestRunner;

/// <summary>What may run beside a job.</summary>
internal enum Lane
{
    /// <summary>Its tests have real deadlines, but tolerate a few other such jobs.</summary>
    Shared,

    /// <summary>Its tests keep up a load under short leases, so only the background runs beside each of them.</summary>
    Alone,

    /// <summary>Its tests only compute, at the lowest priority, in the time that the others leave.</summary>
    Background,
}

/// <summary>Keeps the cores busy without starving the tests whose leases and elections run in real time.</summary>
/// <remarks>Beside other clusters, a test under sustained load loses its sessions. Each takeover then adds load, and
/// the test takes many times as long, or fails. Alone, it leaves the cores idle while it waits for a lease to expire.
/// The background fills that time, and its low priority keeps it from delaying a keep-alive.</remarks>
internal static class Lanes
{
    /// <param name="shared">How many jobs of <see cref="Lane.Shared"/> run at a time.</param>
    public static async Task<ImmutableArray<ProjectResult>> RunAsync(
        IEnumerable<Job> jobs, int shared, Func<Job, Task<ProjectResult>> run, CancellationToken cancellation)
    {
        Lock gate = new();
        List<Job> left = [.. jobs];
        List<ProjectResult> results = [];
        await Task.WhenAll(ForegroundAsync(), DrainAsync(Lane.Background));
        return [.. results];

        async Task ForegroundAsync()
        {
            await Task.WhenAll(Enumerable.Range(0, shared).Select(_ => DrainAsync(Lane.Shared)));
            await DrainAsync(Lane.Alone);
            await DrainAsync(Lane.Background);
        }

        async Task DrainAsync(Lane lane)
        {
            while (!cancellation.IsCancellationRequested && Take(lane) is { } job)
            {
                ProjectResult result = await run(job);
                lock (gate)
                {
                    results.Add(result);
                }
            }
        }

        Job? Take(Lane lane)
        {
            lock (gate)
            {
                Job? next = left.Find(job => job.Lane == lane);
                if (next is not null)
                {
                    left.Remove(next);
                }

                return next;
            }
        }
    }
}

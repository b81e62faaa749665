namespace ActorOrchestrator.TestRunner;

/// <summary>Runs projects that mostly wait beside projects that compute.</summary>
/// <remarks>Each lane runs one project at a time, and helps the other when it has none left. Two lanes keep two
/// cores busy, and more would starve the tests whose leases and elections run in real time.</remarks>
internal static class Lanes
{
    /// <param name="isSerial">Leaves the whole machine to each project.</param>
    public static async Task<ImmutableArray<ProjectResult>> RunAsync(
        IEnumerable<Job> jobs, Func<Job, Task<ProjectResult>> run, CancellationToken cancellation,
        bool isSerial = false)
    {
        Lock gate = new();
        List<Job> left = [.. jobs];
        List<ProjectResult>[] lanes = isSerial
            ? [await LaneAsync(waits: true)]
            : await Task.WhenAll(LaneAsync(waits: true), LaneAsync(waits: false));
        return [.. lanes.SelectMany(results => results)];

        async Task<List<ProjectResult>> LaneAsync(bool waits)
        {
            List<ProjectResult> results = [];
            while (!cancellation.IsCancellationRequested && Take(waits) is { } job)
            {
                results.Add(await run(job));
            }

            return results;
        }

        Job? Take(bool waits)
        {
            lock (gate)
            {
                Job? next = left.Find(job => job.Project.MostlyWaits == waits) ?? left.FirstOrDefault();
                if (next is not null)
                {
                    left.Remove(next);
                }

                return next;
            }
        }
    }
}

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Says how much a <see cref="JobDrain"/> can do within its timeout, and warns if that is too little.
/// </summary>
internal sealed class DrainCapacity(JobHost host)
{
    public const string Code = "AO-JOB-0360";

    // Half of the drain's top speed, which leaves room for an election and for a slower etcd.
    private const int JobsPerSecond = 500;

    private readonly TimeSpan _longestStop = host.Setting.Options.Jobs.Where(kind => !kind.IsClient)
        .Select(kind => kind.Options.StopTimeout).DefaultIfEmpty().Max();

    private bool _hasWarned;

    /// <summary>The time after which all jobs must have been asked to stop, so that each gets its StopTimeout.
    /// </summary>
    public TimeSpan TimeForWindow(TimeSpan drainTimeout) =>
        drainTimeout - _longestStop > JobDrain.LeaderWait ? drainTimeout - _longestStop : JobDrain.LeaderWait;

    public void Check(int jobs)
    {
        TimeSpan timeout = host.Setting.Options.DrainTimeout;
        long capacity = (long)(TimeForWindow(timeout).TotalSeconds * JobsPerSecond);
        if (jobs > capacity && !_hasWarned)
        {
            _hasWarned = true;
            host.Telemetry.Troubled(
                Code,
                $"this process has more than the {capacity} jobs that it can hand over within its DrainTimeout of "
                + $"{timeout}. Add a second for every {JobsPerSecond} further jobs, or run more processes.");
        }
    }
}

namespace ActorOrchestrator;

/// <summary>One attempt of one run of a schedule. Thread-safe.</summary>
public sealed class ScheduledRun
{
    private readonly Lock _lock = new();
    private readonly IJob _job;
    private Action<string, string, object>? _enqueue;

    internal ScheduledRun(IJob job, IServiceProvider services, Action<string, string, object> enqueue) =>
        (_job, Services, _enqueue) = (job, services, enqueue);

    /// <summary>The name of the schedule.</summary>
    public string Name => _job.Id;

    /// <summary>The occurrence that this run is for, in UTC; for a manual run, when it was requested. It is the same in
    /// each attempt, so it can be part of an idempotency key.</summary>
    public DateTimeOffset DueAt { get; internal init; }

    /// <summary>Whether it was requested with <c>RunNowAsync</c>.</summary>
    public bool IsManual { get; internal init; }

    /// <summary>Counts the attempts of this run from 1, including those that were interrupted.</summary>
    public int Attempt { get; internal init; }

    /// <summary>The fencing token: larger for each later owner of the schedule; see <see cref="IJob.Token"/>.</summary>
    public long Token => _job.Token;

    /// <summary>A scope of the container that ends with the attempt.</summary>
    public IServiceProvider Services { get; }

    /// <summary>The orchestrator's clock, which is virtual in a simulation.</summary>
    public TimeProvider Time => _job.Time;

    /// <summary>Sends a durable command to a job if this attempt succeeds. The command commits together with the end of
    /// the run, so it is stored exactly once.</summary>
    /// <remarks>A command for a full inbox waits for room, and one for a job that does not exist is dropped. Both raise
    /// an alert, and neither holds up the commands for other jobs.</remarks>
    /// <param name="kind">Added to this process by <c>AddJobs</c>, <c>AddSingleton</c> or <c>AddJobClient</c>.</param>
    /// <param name="jobId">The job.</param>
    /// <param name="command">Its type must be registered with <c>AddMessage</c>.</param>
    /// <exception cref="InvalidOperationException">The attempt has ended.</exception>
    /// <exception cref="JobException">AO-JOB-0301: the kind is unknown. AO-JOB-0320: the command cannot be encoded.
    /// AO-JOB-0302: it exceeds 64 KiB, or the schedule's unsent commands would exceed 250,000 or 64 MiB.</exception>
    public void Enqueue(string kind, string jobId, object command)
    {
        ArgumentNullException.ThrowIfNull(command);
        lock (_lock)
        {
            if (_enqueue is null)
            {
                throw new InvalidOperationException(
                    $"This run of {Name} has ended. Await the code that calls Enqueue before the run returns.");
            }

            _enqueue(kind, jobId, command);
        }
    }

    internal void End()
    {
        lock (_lock)
        {
            _enqueue = null;
        }
    }
}

using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>Notices that the thread pool is full. Sessions outlive that, so nothing else would say why the process
/// holds its leases and does no work.</summary>
internal sealed partial class PoolWatch(TimeProvider time, ILogger log) : IThreadPoolWorkItem
{
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private TimeSpan? _queuedAt;
    private TimeSpan _logsAt = TimeSpan.MinValue;

    /// <summary>Queues a probe, unless the last one still waits.</summary>
    /// <returns>How long that one has waited.</returns>
    public TimeSpan Probe()
    {
        TimeSpan now = time.Instant();
        TimeSpan waited;
        lock (_gate)
        {
            if (_queuedAt is not { } since)
            {
                _queuedAt = now;
                ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
                return TimeSpan.Zero;
            }

            waited = now - since;
            if (waited < MaxWait || now < _logsAt)
            {
                return waited;
            }

            _logsAt = now + LogInterval;
        }

        LogFull(log, waited.TotalSeconds, ThreadPool.PendingWorkItemCount);
        return waited;
    }

    void IThreadPoolWorkItem.Execute()
    {
        lock (_gate)
        {
            _queuedAt = null;
        }
    }

    [LoggerMessage(
        EventId = 646,
        Level = LogLevel.Warning,
        Message = "AO-ETC-0646 Work has waited {Seconds:F1} s for this process's thread pool, and {Waiting} items are "
            + "queued. All work is late. Move blocking calls off the pool.")]
    private static partial void LogFull(ILogger log, double seconds, long waiting);
}

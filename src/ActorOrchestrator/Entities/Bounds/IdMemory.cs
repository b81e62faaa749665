using ActorOrchestrator.Entities.Ids;

namespace ActorOrchestrator.Entities.Bounds;

/// <summary>The part of the <see cref="EntityMemory"/> that the ids of one partition take. Thread-safe, because a
/// partition can end while another thread loads its ids.</summary>
/// <remarks>A partition whose ids do not fit fails. Its job then moves to another host, or is retried with exponential
/// backoff. The ids stay in the store.</remarks>
internal sealed class IdMemory(EntityMemory process, string kind)
{
    private readonly Lock _lock = new();
    private long _bytes;
    private bool _isClosed;

    /// <param name="bytes">Of all ids that were loaded so far.</param>
    /// <exception cref="JobException">They do not fit.</exception>
    /// <exception cref="ObjectDisposedException">The partition has ended, so the loading must end too.</exception>
    public void CountLoaded(long bytes) => Count(bytes, process.IdLimit);

    /// <param name="bytes">Of all ids, after a commit.</param>
    /// <exception cref="JobException">They no longer fit.</exception>
    public void CountRunning(long bytes) => Count(bytes, process.RunningIdLimit);

    public void Close()
    {
        lock (_lock)
        {
            process.TryResizeIds(_bytes, to: 0, limit: 0);
            _bytes = 0;
            _isClosed = true;
        }
    }

    private void Count(long bytes, long limit)
    {
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            if (bytes == _bytes || process.TryResizeIds(_bytes, bytes, limit))
            {
                _bytes = bytes;
                return;
            }

            _bytes = 0;
        }

        throw new JobException(
            JobException.DeclinedCode,
            $"This host has no memory for the ids of the partition. They need at least {IdSize.Text(bytes)}, and "
                + $"those of other partitions take {IdSize.Text(process.IdBytes)} of {IdSize.Text(limit)}. Start "
                + "another host, give the hosts more memory (EntityMemoryBytes), or run "
                + $"`ao entity forget-ids {kind} --older-than DURATION`.");
    }
}

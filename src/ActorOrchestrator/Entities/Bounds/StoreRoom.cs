using ActorOrchestrator.Commits;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities.Bounds;

/// <summary>Keeps the partitions of a process from filling etcd, so that there is always room to delete. Thread-safe.
/// </summary>
/// <remarks>Between two checks a process writes only an eighth of the room, because other processes write too.
/// </remarks>
internal sealed class StoreRoom(StoreSpace space, TimeProvider time)
{
    /// <summary>Of the quota, up to which a turn may add data.</summary>
    public const double ForGrowth = 0.9;

    /// <summary>The same for a turn that only adds history, and for a call, which its sender's check has let in.
    /// </summary>
    public const double ForChanges = 0.95;

    /// <summary>The same for a command that a deletion waits for.</summary>
    public const double BeforeDeletion = 0.98;

    private const int Shares = 8;

    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private Task? _check;
    private StoreUsage? _usage;
    private TimeSpan _checkedAt;
    private long _allowance;
    private long _uncommitted;

    // What was taken, and may be missing from the usage.
    private long _unseen;

    public string Refusal => space.IsNearlyFull ? space.Refusal : "etcd is nearly full.";

    /// <summary>Null until a check has found it.</summary>
    public long? QuotaBytes => Volatile.Read(ref _usage)?.QuotaBytes;

    /// <summary>Takes room without waiting, if there is certainly enough.</summary>
    public bool TryTake(long bytes)
    {
        bool isOld;
        lock (_lock)
        {
            if (bytes > _allowance)
            {
                return false;
            }

            Take(bytes);
            isOld = time.GetElapsedTime(0) - _checkedAt >= MaxAge;
        }

        if (isOld)
        {
            _ = CheckAsync();
        }

        return true;
    }

    /// <summary>Takes room if a check has just found it.</summary>
    /// <param name="share">Of the quota.</param>
    public bool TryTake(long bytes, double share)
    {
        lock (_lock)
        {
            bool hasRoom = bytes <= RoomBelow(share);
            Take(hasRoom ? bytes : 0);
            return hasRoom;
        }
    }

    /// <summary>What was taken is now committed, or never will be.</summary>
    public void Settle(long bytes)
    {
        lock (_lock)
        {
            _uncommitted -= bytes;
        }
    }

    /// <inheritdoc cref="TryTake(long, double)" path="/param"/>
    public long RoomBelow(double share)
    {
        lock (_lock)
        {
            return _usage is { QuotaBytes: > 0 } usage
                ? (long)(usage.QuotaBytes * share) - usage.UsedBytes - _unseen
                : long.MaxValue;
        }
    }

    /// <summary>Asks etcd, or waits for the check that is under way.</summary>
    public Task CheckAsync()
    {
        TaskCompletionSource<Task> started = new();
        Task check;
        lock (_lock)
        {
            if (_check is { IsCompleted: false })
            {
                return InboxGate.Join(_check);
            }

            check = _check = started.Task.Unwrap();
        }

        started.SetResult(ReadAsync());
        return InboxGate.Join(check);
    }

    private async Task ReadAsync()
    {
        long seen;
        lock (_lock)
        {
            seen = _unseen - _uncommitted;
            _checkedAt = time.GetElapsedTime(0);
        }

        StoreUsage? usage = await space.ReadAsync().ConfigureAwait(false);
        lock (_lock)
        {
            _usage = usage;
            _unseen -= seen;
            _allowance = RoomBelow(ForGrowth) / Shares;
        }
    }

    private void Take(long bytes)
    {
        _allowance -= bytes;
        _uncommitted += bytes;
        _unseen += bytes;
    }
}

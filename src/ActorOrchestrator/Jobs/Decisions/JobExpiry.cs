namespace ActorOrchestrator.Jobs;

/// <summary>Finds the finished jobs whose <see cref="JobOptions.KeepFinished"/> is over. Pure.</summary>
internal sealed class JobExpiry
{
    private static readonly TimeSpan MinWait = TimeSpan.FromMilliseconds(500);

    // The times are by the wall clock, which can be set while the timer runs.
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    // The leader does not watch inboxes, so it asks again whether that of an expired job has become empty.
    public static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, Entry> _jobs = new(StringComparer.Ordinal);
    private readonly SortedSet<(DateTimeOffset At, string Path)> _queue = new(
        Comparer<(DateTimeOffset At, string Path)>.Create(static (one, other) =>
            one.At == other.At ? string.CompareOrdinal(one.Path, other.Path) : one.At.CompareTo(other.At)));

    /// <param name="path">The job.</param>
    /// <param name="spec">Null if it is gone.</param>
    /// <param name="stored">The key of that spec.</param>
    public void Take(string path, JobSpec? spec, KeyState? stored)
    {
        if (_jobs.Remove(path, out Entry? before))
        {
            _queue.Remove((before.At, path));
        }

        if (spec is { Finished: true, Deleted: false, ExpiresAt: { } at })
        {
            Add(path, new Entry(stored!, at, Tries: 0));
        }
    }

    public TimeSpan? TimeUntilNext(DateTimeOffset now) => _queue.Count == 0
        ? null
        : TimeSpan.FromTicks(Math.Clamp((_queue.Min.At - now).Ticks, MinWait.Ticks, MaxWait.Ticks));

    /// <summary>The jobs to delete now. Each is returned again, with exponential backoff, until it is gone.</summary>
    public List<(string Path, KeyState Spec)> TakeDue(DateTimeOffset now)
    {
        List<(string Path, KeyState Spec)> due = [];
        while (_queue.Count > 0 && _queue.Min.At <= now && due.Count < Limits.GroupsPerTick)
        {
            string path = _queue.Min.Path;
            Entry job = _jobs[path];
            _queue.Remove(_queue.Min);
            Add(path, new Entry(job.Spec, now + Backoff.Doubled(MinWait, MaxRetryDelay, job.Tries), job.Tries + 1));
            due.Add((path, job.Spec));
        }

        return due;
    }

    private void Add(string path, Entry job)
    {
        _jobs[path] = job;
        _queue.Add((job.At, path));
    }

    private sealed record Entry(KeyState Spec, DateTimeOffset At, int Tries);
}

namespace ActorOrchestrator.Deciding.Jobs;

/// <summary>Deletes finished jobs when their <see cref="JobOptions.KeepFinished"/> is over. Pure.</summary>
internal sealed class JobExpiry(JobKeys keys)
{
    private static readonly TimeSpan MinWait = TimeSpan.FromMilliseconds(500);

    // The times are by the wall clock, which can be set while the timer runs.
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, DateTimeOffset> _times = new(StringComparer.Ordinal);
    private readonly SortedSet<(DateTimeOffset At, string Path)> _queue = new(
        Comparer<(DateTimeOffset At, string Path)>.Create(static (one, other) =>
            one.At == other.At ? string.CompareOrdinal(one.Path, other.Path) : one.At.CompareTo(other.At)));

    /// <param name="path">The job.</param>
    /// <param name="spec">Null if it is gone.</param>
    public void Take(string path, JobSpec? spec)
    {
        if (_times.Remove(path, out DateTimeOffset before))
        {
            _queue.Remove((before, path));
        }

        if (ExpiryOf(spec) is { } at)
        {
            _times[path] = at;
            _queue.Add((at, path));
        }
    }

    public TimeSpan? TimeUntilNext(DateTimeOffset now) => _queue.Count == 0
        ? null
        : TimeSpan.FromTicks(Math.Clamp((_queue.Min.At - now).Ticks, MinWait.Ticks, MaxWait.Ticks));

    /// <summary>Each patch checks the spec again, because the job may be resumed at the same moment.</summary>
    public IEnumerable<PatchGroup> DeleteExpired(DateTimeOffset now) =>
        _queue.TakeWhile(job => job.At <= now).Select((job, index) => PatchGroup.Named($"expire {index}").Mutate(
            keys.Specs.At(job.Path),
            stored => stored.TryGet(out JobSpec? spec) && ExpiryOf(spec) <= now
                ? Patch.Set(spec with { Deleted = true })
                : Patch.Ignore));

    private static DateTimeOffset? ExpiryOf(JobSpec? spec) =>
        spec is { Finished: true, Deleted: false } ? spec.ExpiresAt : null;
}

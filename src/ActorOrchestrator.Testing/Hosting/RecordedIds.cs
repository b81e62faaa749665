namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The ids of a test's last 10,000 commands, in place of etcd's leased keys. Not thread-safe.</summary>
internal sealed class RecordedIds(IJob owner, JobOptions options)
{
    private const int MaxIds = 10_000;

    private readonly OrderedDictionary<string, (Task Done, DateTimeOffset At)> _commands = new(StringComparer.Ordinal);

    /// <returns>The outcome of the command that this one repeats; its own if it is new.</returns>
    public Task GetOrAdd(string id, Task done)
    {
        DateTimeOffset now = owner.Time.GetUtcNow();

        // A test plays a retry by delivering a failed command again.
        if (_commands.TryGetValue(id, out (Task Done, DateTimeOffset At) first)
            && !first.Done.IsFaulted && now - first.At <= options.DuplicateWindow)
        {
            return first.Done;
        }

        _commands.Remove(id);
        if (_commands.Count == MaxIds)
        {
            _commands.RemoveAt(0);
        }

        _commands.Add(id, (done, now));
        return done;
    }
}

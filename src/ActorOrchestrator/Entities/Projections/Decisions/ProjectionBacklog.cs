namespace ActorOrchestrator.Entities.Projections;

/// <summary>Decides which entities a projection applies next. Pure, and not thread-safe.</summary>
/// <remarks>An id leaves only with a batch that has succeeded. A batch that fails is halved, until the state that the
/// target refuses is alone. That state is then retried alone, so it holds up no other.
/// <para>An exception does not say whether one state is refused or the whole target is down. So new batches, halves and
/// lone states each have a backoff, and any success ends all three. A target that is down gets a few calls a minute,
/// and the backoff of a refused state never delays new changes.</para></remarks>
internal sealed class ProjectionBacklog
{
    public const int MaxBatch = 512;

    // With so many failed states, new ones wait.
    private const int MaxFailed = 10_000;
    private const int NamedEntities = 10;

    // The number of halvings from a full batch to one state.
    private const int Halvings = 9;

    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestRetry = TimeSpan.FromMinutes(1);

    private readonly Queue<string> _new = new();

    // Each failed id is in one of the halves, or else is a lone state with a time for its retry.
    private readonly HashSet<string> _failed = new(StringComparer.Ordinal);
    private readonly LinkedList<string[]> _halves = new();
    private readonly Dictionary<string, LoneState> _lone = new(StringComparer.Ordinal);
    private readonly RetryPace _newPace = new();
    private readonly RetryPace _halvesPace = new(freeFailures: Halvings);
    private readonly RetryPace _lonePace = new();

    // Null once a call has succeeded. Until then it says more than the old error of a lone state.
    private string? _batchError;

    /// <param name="failed">What the previous owner could not apply.</param>
    public ProjectionBacklog(IEnumerable<string> failed)
    {
        foreach (string id in failed)
        {
            _failed.Add(id);
            _lone[id] = new LoneState(Failures: 0, RetryAt: TimeSpan.MinValue, Error: null);
        }
    }

    /// <summary>Whether some ids have not been tried yet.</summary>
    public bool HasNew => _new.Count > 0;

    public IReadOnlyCollection<string> Failed => _failed;

    /// <summary>Call it only while <see cref="HasNew"/> is false.</summary>
    /// <param name="ids">Each once.</param>
    public void Add(IEnumerable<string> ids)
    {
        foreach (string id in ids)
        {
            if (!_failed.Contains(id))
            {
                _new.Enqueue(id);
            }
            else if (_lone.GetValueOrDefault(id) is { RetryAt: not null } lone)
            {
                // The change may have repaired the state, so it does not wait for its retry. It stays alone, because a
                // refused state that changes often would otherwise fail each batch.
                _lone[id] = lone with { RetryAt = null };
                _halves.AddLast([id]);
            }
        }
    }

    /// <returns>A half of a failed batch, or else new ids. Null if none may be tried now.</returns>
    public ProjectionBatch? TakeBatch(TimeSpan now)
    {
        if (_halves.First is { } half && _halvesPace.Allows(now))
        {
            _halves.RemoveFirst();
            return new ProjectionBatch(half.Value, _halvesPace);
        }

        if (!HasNew || !_newPace.Allows(now) || _failed.Count >= MaxFailed)
        {
            return null;
        }

        string[] ids = new string[Math.Min(MaxBatch, _new.Count)];
        for (int i = 0; i < ids.Length; i++)
        {
            ids[i] = _new.Dequeue();
        }

        return new ProjectionBatch(ids, _newPace);
    }

    /// <returns>A lone state whose retry is due. Null if none may be tried now.</returns>
    public ProjectionBatch? TakeRetry(TimeSpan now)
    {
        if (_lone.Count == 0 || !_lonePace.Allows(now))
        {
            return null;
        }

        // A healthy state also ends up alone, for example by a deadlock. It must not queue behind all the refused ones.
        string? id = _lone.Where(one => one.Value.RetryAt <= now)
            .OrderBy(one => RetryDelay(one.Value.Failures)).ThenBy(one => one.Value.RetryAt)
            .Select(one => one.Key).FirstOrDefault();
        return id is null ? null : new ProjectionBatch([id], _lonePace);
    }

    /// <summary>Call it for each batch, before the next one is taken.</summary>
    /// <returns>The states that have failed alone.</returns>
    public List<FailedState> Settle(ProjectionBatch batch, ProjectionOutcome outcome, TimeSpan now)
    {
        List<FailedState> alone = [.. outcome.Unreadable.Select(one => SetAside(one.Key, one.Value, now))];
        string[] sent = [.. batch.Ids.Where(id => !outcome.Unreadable.ContainsKey(id))];
        if (outcome.Fault is { } fault)
        {
            batch.Pace.OnFailed(now);
            if (sent.Length == 1)
            {
                alone.Add(SetAside(sent[0], fault, now));
            }
            else
            {
                _batchError = ProjectionFailure.TextOf(fault);
                Halve(sent);
            }
        }
        else if (sent.Length > 0)
        {
            OnApplied(sent);
        }
        else if (batch.Pace == _lonePace)
        {
            // The target was not called, so the other paces have learned nothing.
            _lonePace.OnFailed(now);
        }

        return alone;
    }

    /// <returns>Null if nothing has failed that still waits.</returns>
    public ProjectionFailure? DescribeFailure()
    {
        string[] named =
            [.. _lone.Where(one => one.Value.Error is not null).Select(one => one.Key).Take(NamedEntities)];
        string? error = _batchError ?? named.Select(id => _lone[id].Error).FirstOrDefault();
        return _failed.Count > 0 && error is not null ? new ProjectionFailure(error, _failed.Count, named) : null;
    }

    private static TimeSpan RetryDelay(int failures) => Backoff.Doubled(FirstRetry, LongestRetry, failures);

    private void OnApplied(string[] ids)
    {
        foreach (string id in ids)
        {
            _failed.Remove(id);
            _lone.Remove(id);
        }

        _batchError = null;
        _newPace.Reset();
        _halvesPace.Reset();
        _lonePace.Reset();
    }

    // Refused states are often neighbors, such as those of one tenant, and a long run of failures would look like an
    // outage. So the halves take turns at the ids.
    private void Halve(string[] ids)
    {
        _failed.UnionWith(ids);
        _halves.AddFirst([.. ids.Where((_, index) => index % 2 == 1)]);
        _halves.AddFirst([.. ids.Where((_, index) => index % 2 == 0)]);
    }

    private FailedState SetAside(string id, Exception fault, TimeSpan now)
    {
        int failures = _lone.GetValueOrDefault(id)?.Failures ?? 0;
        _failed.Add(id);
        _lone[id] = new LoneState(failures + 1, now + RetryDelay(failures), ProjectionFailure.TextOf(fault));
        return new FailedState(id, fault, IsFirstFailure: failures == 0);
    }

    /// <param name="RetryAt">Null while it waits among the halves.</param>
    /// <param name="Error">Null if it has only failed under the previous owner.</param>
    private sealed record LoneState(int Failures, TimeSpan? RetryAt, string? Error);
}

/// <summary>The entities of one attempt.</summary>
/// <param name="Pace">The backoff that its failure extends.</param>
internal sealed record ProjectionBatch(string[] Ids, RetryPace Pace);

/// <summary>The result of one attempt.</summary>
/// <param name="Unreadable">By id. The target has not got these states.</param>
/// <param name="Fault">What the target threw for the others; null if they are applied.</param>
internal sealed record ProjectionOutcome(IReadOnlyDictionary<string, Exception> Unreadable, Exception? Fault);

/// <summary>A state that could not be read, or that has failed in a batch of its own.</summary>
internal sealed record FailedState(string Id, Exception Fault, bool IsFirstFailure);

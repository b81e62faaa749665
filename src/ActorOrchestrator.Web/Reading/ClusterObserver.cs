using ActorOrchestrator.Dashboard.Streaming;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Polls the cluster for all callers at once, while there are any. Thread-safe.</summary>
/// <param name="time">The clock.</param>
/// <param name="isAlwaysPolling">Whether it polls without callers too.</param>
internal sealed class ClusterObserver(TimeProvider time, bool isAlwaysPolling)
{
    private readonly Lock _gate = new();
    private TaskCompletionSource<Look> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource _hurry = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task<Look>? _answer;
    private long _wantedAt;

    /// <summary>Its ids begin with the time, so that those of another process look like a gap.</summary>
    public EventLog Log { get; } = new(time.GetUtcNow().ToUnixTimeMilliseconds() * 1_000);

    public Tenures Tenures { get; } = new();

    public Series Series { get; } = new();

    /// <summary>Set before the first look. Its watches are closed while nothing is polled.</summary>
    public JobSummaryReader? Jobs { get; set; }

    /// <summary>The last look; or the next, if the last one is outdated.</summary>
    public Task<Look> LookAsync(CancellationToken cancel) => Want().WaitAsync(cancel);

    /// <summary>Keeps the polling going, or starts it.</summary>
    public Task<Look> Want()
    {
        lock (_gate)
        {
            _wantedAt = time.GetTimestamp();
            if (_answer is null)
            {
                _answer = _next.Task;
                _hurry.TrySetResult();
            }

            return _answer;
        }
    }

    /// <summary>Something has changed: callers wait for a look that begins after now.</summary>
    public void Outdate()
    {
        lock (_gate)
        {
            if (_answer is not null)
            {
                _answer = _next.Task;
                _hurry.TrySetResult();
            }
        }
    }

    /// <summary>Polls until it is cancelled; callers that still wait then are cancelled too.</summary>
    /// <param name="read">Takes a look, given the one before. It does not throw.</param>
    /// <param name="stop">Ends it.</param>
    public async Task RunAsync(
        Func<Look, CancellationToken, Task<(Look Look, ImmutableArray<NodeEvent> Events)>> read, CancellationToken stop)
    {
        var last = new Look(time.GetUtcNow());
        TaskCompletionSource<Look>? current = null;
        try
        {
            while (true)
            {
                if (FallsAsleep(out Task woken))
                {
                    Jobs?.Unload();
                    await woken.WaitAsync(stop);
                    last = last.Forgotten();
                }

                (current, Task hurry) = Begin();
                (Look look, ImmutableArray<NodeEvent> events) = await read(last, stop);
                Publish(last, look, events, current);
                last = look;
                await hurry.WaitAsync(look.Pause, time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                stop.ThrowIfCancellationRequested();
            }
        }
        finally
        {
            current?.TrySetCanceled(stop);
            lock (_gate)
            {
                _next.TrySetCanceled(stop);
                _answer = _next.Task;
            }
        }
    }

    private bool FallsAsleep(out Task woken)
    {
        lock (_gate)
        {
            bool isWanted = isAlwaysPolling || _answer == _next.Task
                || (_answer is not null && time.GetElapsedTime(_wantedAt) < Limits.Linger);
            _answer = isWanted ? _answer : null;
            _hurry = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            woken = _hurry.Task;
            return !isWanted;
        }
    }

    private (TaskCompletionSource<Look> Current, Task Hurry) Begin()
    {
        lock (_gate)
        {
            TaskCompletionSource<Look> current = _next;
            _answer ??= current.Task;
            _next = new TaskCompletionSource<Look>(TaskCreationOptions.RunContinuationsAsynchronously);
            _hurry = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return (current, _hurry.Task);
        }
    }

    private void Publish(Look before, Look look, ImmutableArray<NodeEvent> events, TaskCompletionSource<Look> current)
    {
        foreach (NodeEvent told in events)
        {
            if (told.Leader is { } leader)
            {
                Tenures.Remembered(new Tenure(leader.Term, leader.Member, told.At));
            }
        }

        Series.Add(before, look);
        current.SetResult(look);
        lock (_gate)
        {
            _answer = _answer == _next.Task ? _answer : current.Task;
        }

        // Every member tells of every leader; the watch of the election says it once.
        Log.Add([.. events.Where(told => !told.IsAboutLeader), .. News.Between(before, look)]);
    }
}

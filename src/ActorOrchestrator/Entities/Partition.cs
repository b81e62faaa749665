using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The job that runs the entities of a range of hashes. All their changes are its saves, so its claim fences
/// them.</summary>
internal sealed class Partition(PartitionContext context)
{
    // Timers count monotonic time, and the wall clock can be set meanwhile.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinWait = TimeSpan.FromMilliseconds(1);

    private readonly PartitionReporter _reporter = new(context);
    private readonly DueReminders _reminders = new(context);
    private readonly CrashSearch _crashes = new(context);
    private TimeSpan? _wakeAt;
    private TimeSpan? _stopAt;
    private bool _isOpen;
    private bool _isCommitting;

    private EntityTable Table => field ??= new(context, _reporter, _crashes);

    private JobInstance Job => context.Job;

    private TimeSpan Now => context.Setting.Now;

    public async Task RunAsync()
    {
        using ITimer timer = Job.Time.CreateTimer(
            _ => context.Post(() => _wakeAt = null), state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        var reader = new PartitionReader(context, commands =>
        {
            _crashes.OnRead(commands);
            commands.ForEach(Table.Add);
        });
        context.AfterActions = () => Advance(timer);

        // The other half of the time is for the last commits.
        Job.Stopping.UnsafeRegister(_ => context.Post(() => _stopAt = Now + (context.Options.StopTimeout / 2)), null);
        Job.Lost.UnsafeRegister(_ => context.Post(Job.Lost.ThrowIfCancellationRequested), null);
        context.Then(context.RetryAsync(reader.OpenAsync), stored =>
        {
            _isOpen = true;
            _reporter.Adopt(stored.Markers, stored.Report);
            context.Then(context.RetryAsync(reader.FollowAsync), _ => throw new ObjectDisposedException("etcd"));
        });
        context.Setting.ClockListeners[this] = () => context.Post(() => _wakeAt = null);
        try
        {
            await context.Ended.Task.ConfigureAwait(true);
        }
        finally
        {
            context.Setting.ClockListeners.TryRemove(this, out _);
            Table.StopInstances();
        }
    }

    private void Advance(ITimer timer)
    {
        TimeSpan wait = MaxWait;
        if (_stopAt <= Now)
        {
            Table.StopInstances();
        }
        else if (_stopAt is { } stopAt)
        {
            wait = stopAt - Now;
        }
        else if (_isOpen)
        {
            wait = RunDueWork();
        }

        if (!_isCommitting)
        {
            Commit();
        }

        if (_stopAt is not null && !_isCommitting && !Table.IsHandling)
        {
            context.Ended.TrySetResult();
        }
        else if (_wakeAt is null || Now + wait + MinWait < _wakeAt)
        {
            _wakeAt = Now + wait;
            timer.Change(wait > MinWait ? wait : MinWait, Timeout.InfiniteTimeSpan);
        }
    }

    /// <returns>The time until more is due.</returns>
    private TimeSpan RunDueWork()
    {
        _crashes.Advance(Table);
        Table.Advance();
        _reporter.ReportIfDue(Table.All);

        // Otherwise a million reminders for the same time would all be in memory.
        DateTimeOffset? nextRead = null;
        if (Table.HasRoom)
        {
            _reminders.ReadIfDue();
            nextRead = _reminders.NextRead;
        }

        DateTimeOffset now = context.Now;
        TimeSpan?[] waits =
            [MaxWait, nextRead - now, Table.NextRetry - now, Table.NextPassivation - now, _crashes.NextPoll];
        return waits.Min()!.Value;
    }

    private void Commit()
    {
        var batch = new PartitionBatch();
        _reporter.AddTo(batch);
        _reminders.AddTo(batch);
        LinkedListNode<TurnChanges>? next = Table.Uncommitted.First;
        while (next is not null && batch.TryAdd(next.Value))
        {
            next = next.Next;
        }

        if (!batch.IsEmpty)
        {
            _isCommitting = true;
            context.Then(TrySaveAsync(batch), refusal => OnAnswered(batch, refusal));
        }
    }

    private async Task<JobException?> TrySaveAsync(PartitionBatch batch)
    {
        try
        {
            await Job.SaveAsync(checkpoint: null, batch.ToChanges()).ConfigureAwait(false);
            return null;
        }
        catch (JobException refusal) when (Job.IsHeld && batch.Turns.Exists(turn => turn.Commands.Count > 0))
        {
            return refusal;
        }
    }

    private void OnAnswered(PartitionBatch batch, JobException? refusal)
    {
        _isCommitting = false;
        if (refusal is null)
        {
            _reporter.OnCommitted(batch);
            _reminders.OnCommitted();
            batch.Turns.ForEach(OnCommitted);
        }
        else if (batch.Turns is [var only])
        {
            Table.OnRefused(only.Turn, refusal);
        }
        else
        {
            batch.Turns.ForEach(turn => turn.CommitsAlone = turn.Commands.Count > 0);
        }
    }

    private void OnCommitted(TurnChanges changes)
    {
        if (changes is { Failed: null, IsFailedCall: false })
        {
            changes.Turn.Committed.SetResult();
        }

        Table.OnCommitted(changes);
        _reminders.ReadNoLaterThan(changes.DueAt);
    }
}

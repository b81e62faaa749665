using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The job that runs the entities of a range of hashes. All their changes are its saves, so its claim fences
/// them.</summary>
internal sealed class Partition(PartitionContext context)
{
    // Timers count monotonic time, and the wall clock can be set meanwhile.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinWait = TimeSpan.FromMilliseconds(1);

    private readonly EntityTable _entities = new(context);
    private readonly DueReminders _reminders = new(context);
    private readonly HashSet<string> _storedFull = new(StringComparer.Ordinal);
    private TimeSpan? _wakeAt;
    private TimeSpan? _stopAt;
    private bool _isOpen;
    private bool _isCommitting;

    private JobInstance Job => context.Job;

    private TimeSpan Now => context.Setting.Now;

    public async Task RunAsync()
    {
        using ITimer timer = Job.Time.CreateTimer(
            _ => context.Post(() => _wakeAt = null), state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        context.AfterActions = () => Advance(timer);

        // The other half of the time is for the last commits.
        Job.Stopping.UnsafeRegister(_ => context.Post(() => _stopAt = Now + (context.Options.StopTimeout / 2)), null);
        Job.Lost.UnsafeRegister(_ => context.Post(Job.Lost.ThrowIfCancellationRequested), null);
        var reader = new PartitionReader(context, _entities.Add);
        context.Then(context.RetryAsync(reader.OpenAsync), markers =>
        {
            _isOpen = true;
            _storedFull.UnionWith(markers);
            context.Then(context.RetryAsync(reader.FollowAsync), _ => throw new ObjectDisposedException("etcd"));
        });
        try
        {
            await context.Ended.Task.ConfigureAwait(true);
        }
        finally
        {
            _entities.StopInstances();
        }
    }

    private void Advance(ITimer timer)
    {
        TimeSpan wait = MaxWait;
        if (_stopAt <= Now)
        {
            _entities.StopInstances();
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

        if (_stopAt is not null && !_isCommitting && !_entities.IsHandling)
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
        _entities.Advance();

        // Otherwise a million reminders for the same time would all be in memory.
        DateTimeOffset? nextRead = null;
        if (_entities.HasRoom)
        {
            _reminders.ReadIfDue();
            nextRead = _reminders.NextRead;
        }

        DateTimeOffset now = context.Now;
        TimeSpan?[] waits = [MaxWait, nextRead - now, _entities.NextRetry - now, _entities.NextPassivation - Now];
        return waits.Min()!.Value;
    }

    private void Commit()
    {
        var batch = new PartitionBatch();
        string? marker = _entities.Full.FirstOrDefault(key => !_storedFull.Contains(key))
            ?? _storedFull.FirstOrDefault(key => !_entities.Full.Contains(key));
        if (marker is not null)
        {
            ByteString? value = _storedFull.Contains(marker) ? null : ByteString.Empty;
            batch.TryAdd(new(StringComparer.Ordinal) { [marker] = value }, commands: []);
        }

        _reminders.AddTo(batch);
        LinkedListNode<TurnChanges>? next = _entities.Uncommitted.First;
        while (next is not null && batch.TryAdd(next.Value))
        {
            next = next.Next;
        }

        if (!batch.IsEmpty)
        {
            _isCommitting = true;
            context.Then(TrySaveAsync(batch), refusal => OnAnswered(batch, marker, refusal));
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

    private void OnAnswered(PartitionBatch batch, string? marker, JobException? refusal)
    {
        _isCommitting = false;
        if (refusal is null)
        {
            _storedFull.SymmetricExceptWith(marker is null ? [] : [marker]);
            _reminders.OnCommitted();
            batch.Turns.ForEach(OnCommitted);
        }
        else if (batch.Turns is [var only])
        {
            _entities.OnRefused(only.Turn, refusal);
        }
        else
        {
            batch.Turns.ForEach(turn => turn.CommitsAlone = turn.Commands.Count > 0);
        }
    }

    private void OnCommitted(TurnChanges changes)
    {
        _entities.OnCommitted(changes);
        _reminders.ReadNoLaterThan(changes.DueAt);
        JobTelemetry telemetry = context.Setting.Telemetry.Jobs;
        if (changes.Failed is not { } failed)
        {
            telemetry.CountCommand(context.Kind, "acknowledged");
            return;
        }

        string entity = $"{context.Kind}/{IdText.Escape(changes.Turn.Entity)}";
        JobInbox.ReportFailure(telemetry, context.Kind, entity, failed);
    }
}

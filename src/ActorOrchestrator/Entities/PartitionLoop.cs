using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Entities;

/// <summary>Runs the entities of a range of hashes, and commits their turns under the claim of its job.</summary>
/// <remarks>
/// <para><b>States.</b> Opening; open; stopping. One commit is in flight, and the next has all turns that have ended
/// meanwhile.</para>
/// <para><b>Pure parts.</b> <see cref="TurnPlanner"/>, <see cref="PartitionBatch"/>, <see cref="IdLog"/>.</para>
/// <para><b>Failure.</b> What a handler throws fails its turn. What the loop throws fails the job, which starts again
/// from the store.</para>
/// </remarks>
internal sealed class PartitionLoop : Loop
{
    // Timers count monotonic time, and the wall clock can be set meanwhile.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinWait = TimeSpan.FromMilliseconds(1);

    private readonly ICarrier _carrier;
    private readonly PartitionContext _context;
    private readonly PartitionReporter _reporter;
    private readonly DueReminders _reminders;
    private readonly CrashSearch _crashes;
    private readonly Handover _handover;
    private readonly IdMemory _idMemory;
    private EntityTable? _table;
    private OpenPartition? _open;
    private TimeSpan? _wakeAt;
    private bool _isAdvanceDue;
    private bool _isCommitting;
    private bool _isAwaited;
    private bool _hasEnded;
    private volatile bool _wasUsed;

    public PartitionLoop(ICarrier carrier, PartitionSpec spec)
    {
        _carrier = carrier;
        _context = new PartitionContext(carrier, spec);
        _reporter = new PartitionReporter(_context);
        _reminders = new DueReminders(_context);
        _crashes = new CrashSearch(_context);
        _handover = new Handover(_context);
        _idMemory = new IdMemory(_context.Setting.Entities.Memory, _context.Kind);
    }

    private TimeSpan Now => _context.Setting.Now;

    private bool IsStopping => _handover.EndsAt is not null;

    public override void Begin()
    {
        _context.Job.Stopping.UnsafeRegister(_ => _context.Later(OnStopping), state: null);
        _context.Job.Lost.UnsafeRegister(_ => _context.Later(Finish), state: null);
        _context.Setting.ClockListeners[this] = OnClockChanged;
        var reader = new PartitionReader(_context, _idMemory);
        _context.Then(_context.RetryAsync(reader.OpenAsync), stored => OnOpened(reader, stored));
    }

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case LoopContext.Continuation or AdvanceDue when _hasEnded:
                return true;
            case LoopContext.Continuation continuation:
                continuation.Action();
                break;
            case AdvanceDue:
                _isAdvanceDue = false;
                Advance();
                return true;
            default:
                return false;
        }

        // The message queues behind those that have arrived, so that their results share a commit.
        if (!_isAdvanceDue)
        {
            _isAdvanceDue = true;
            _carrier.Send(_carrier.Self, AdvanceDue.Instance);
        }

        return true;
    }

    public override void End()
    {
        _context.Setting.ClockListeners.TryRemove(this, out _);
        _idMemory.Close();
        _open?.Calls.Close(hasEnded: true);
        _table?.StopInstances();
        _table?.Close();
    }

    private void OnOpened(PartitionReader reader, StoredPartition stored)
    {
        _reporter.Adopt(stored.Markers, stored.Report, stored.Ids);
        var planner = new TurnPlanner(_context.Keys, _context.Number, _context.Options);
        var repetitions = new RepeatedCommands(_context, stored.Ids, planner);
        EntityTable table = _table = new(_context, planner, repetitions, _reporter, _crashes, _handover);
        var calls = new DirectCalls(_context, table, repetitions, _crashes);
        var open = new OpenPartition(table, stored.Ids, repetitions, calls);
        _context.Then(
            _context.RetryAsync(() => reader.FollowAsync((read, revision) => OnCommands(open, read, revision))),
            _ => throw new ObjectDisposedException("etcd"));
    }

    // The partition is open from the first read on. Before that, an id could expire whose repetition is in the inbox.
    private void OnCommands(OpenPartition open, List<EntityCommand> commands, long revision)
    {
        _open = open;
        _crashes.OnRead(commands);
        commands.ForEach(open.Table.Add);
        if (!IsStopping)
        {
            open.Calls.OnRead(revision);
        }
    }

    // Runs on a test's thread. A test uses few of the application's kinds, and a partition without entities and
    // reminders can notice the time at its next wake. The flag is set before the loop reads the clock for an entity.
    private void OnClockChanged(IReadOnlySet<string> kindsWithReminders)
    {
        if (_wasUsed || kindsWithReminders.Contains(_context.Keys.Address.Kind))
        {
            _context.Later(() => _wakeAt = null);
        }
    }

    private void OnStopping()
    {
        _handover.Begin();
        _open?.Calls.Close(hasEnded: false);
    }

    private void Finish()
    {
        _hasEnded = true;
        _context.Owner.Stop();
    }

    private void Advance()
    {
        _wasUsed = _wasUsed || _table?.All.Any() is true;
        TimeSpan wait = MaxWait;
        if (_handover.EndsAt <= Now)
        {
            _open?.Table.StopInstances();
        }
        else if (_open is not null && _handover.EndsAt - Now is { } left)
        {
            _handover.Advance(_open.Table);
            _open.Table.Advance();
            wait = left < Handover.Slack ? left : Handover.Slack;
        }
        else if (_open is not null)
        {
            wait = RunDueWork(_open.Table);
        }

        if (_open is not null && !_isCommitting)
        {
            Commit(_open);
        }

        if (_isAwaited && !_isCommitting)
        {
            _context.Owner.SkipCommit();
        }

        _isAwaited = false;

        if (IsStopping && !_isCommitting && _open?.Table.IsHandling is not true)
        {
            Finish();
        }
        else if (_wakeAt is null || Now + wait + MinWait < _wakeAt)
        {
            _wakeAt = Now + wait;
            _context.After("wake", wait > MinWait ? wait : MinWait, () => _wakeAt = null);
        }
    }

    /// <returns>The time until more is due.</returns>
    private TimeSpan RunDueWork(EntityTable table)
    {
        _crashes.Advance(table);
        table.Advance();
        _reporter.ReportIfDue(table.All);

        // Otherwise a million reminders for the same time would all be in memory.
        DateTimeOffset? nextRead = null;
        if (table.HasRoom)
        {
            _reminders.ReadIfDue();
            nextRead = _reminders.NextRead;
        }

        DateTimeOffset now = _context.Now;
        TimeSpan wait = MaxWait;
        ReadOnlySpan<TimeSpan?> waits =
        [
            nextRead - now, table.NextRetry - now, table.NextDeadline - now, table.NextPassivation - now,
            table.NextPoll, _crashes.NextPoll,
        ];
        foreach (TimeSpan? other in waits)
        {
            wait = other < wait ? other.Value : wait;
        }

        return wait;
    }

    private void Commit(OpenPartition open)
    {
        DateTimeOffset now = _context.Now;
        bool expires = !IsStopping && open.Ids.HasExpired(now);
        if (expires)
        {
            open.Table.AnswerRepetitions();
        }

        var batch = new PartitionBatch(open.Ids, now);
        _reporter.AddTo(batch);
        if (open.Repetitions.AddTo(batch) && expires && !open.Repetitions.Needs(now))
        {
            batch.TryAddExpiry();
        }

        _reminders.AddTo(batch);
        LinkedListNode<TurnChanges>? next = open.Table.Uncommitted.First;
        while (next is not null && batch.TryAdd(next.Value))
        {
            next = next.Next;
        }

        if (!batch.IsEmpty)
        {
            _isCommitting = true;
            _context.Commit(batch, refusal => OnAnswered(open, batch, refusal));
        }
    }

    private void OnAnswered(OpenPartition open, PartitionBatch batch, JobException? refusal)
    {
        _isCommitting = false;
        _isAwaited = true;
        if (refusal is null)
        {
            batch.OnCommitted();
            _reporter.OnCommitted(batch);
            _reminders.OnCommitted();
            open.Repetitions.OnCommitted();
            batch.Turns.ForEach(changes => OnCommitted(open.Table, changes));
            _idMemory.CountRunning(open.Ids.MemoryBytes);
        }
        else if (batch.Turns is [var only])
        {
            open.Table.OnRefused(only.Turn, refusal);
        }
        else
        {
            batch.Turns.ForEach(turn => turn.CommitsAlone = turn.Commands.Count > 0);
        }
    }

    private void OnCommitted(EntityTable table, TurnChanges changes)
    {
        if (changes is { Failed: null, IsFailedCall: false, GivenUp: null })
        {
            changes.Turn.Committed.SetResult();
        }

        table.OnCommitted(changes);
        _reminders.ReadNoLaterThan(changes.DueAt);
    }

    private sealed record OpenPartition(EntityTable Table, IdLog Ids, RepeatedCommands Repetitions, DirectCalls Calls);

    private sealed record AdvanceDue : IInnerMessage
    {
        public static AdvanceDue Instance { get; } = new();
    }
}

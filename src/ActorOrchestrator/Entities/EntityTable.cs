using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>Activates and passivates the entities of a partition, and begins their turns in order.</summary>
/// <remarks>An entity is passivated only when all its turns are committed, so its next activation reads them.</remarks>
internal sealed class EntityTable(
    PartitionContext context, TurnPlanner planner, RepeatedCommands repetitions, PartitionReporter reporter,
    CrashSearch crashes, Handover handover)
{
    // So a flooded entity is at most two commits ahead of the others.
    private const int MaxUncommittedTurns = 100;

    // After so many, a busy entity makes room for those that wait.
    private const int TurnsPerActivation = 100;

    private static readonly TimeSpan MemoryPoll = TimeSpan.FromMilliseconds(100);

    private readonly Dictionary<string, Entity> _entities = new(StringComparer.Ordinal);
    private readonly LinkedList<Entity> _awaitingRoom = [];
    private readonly LinkedList<Entity> _idle = [];
    private readonly PriorityQueue<Entity, DateTimeOffset> _retries = new();
    private readonly PartitionMemory _memory = new(context.Setting.Entities.Memory);
    private readonly GrowthGate _growth = new(context);
    private readonly Withdrawals _withdrawals = new(context, planner);
    private int _active;
    private int _loading;

    /// <summary>The finished turns, in the order in which they must be committed.</summary>
    public LinkedList<TurnChanges> Uncommitted { get; } = [];

    public WaitingWeights Weights { get; } = new(context.Spec.InboxLimit, context.Partitions, reporter);

    public IEnumerable<Entity> All => _entities.Values;

    /// <summary>Whether more work would begin, and not only wait in memory.</summary>
    public bool HasRoom => _awaitingRoom.Count == 0 && !_growth.IsCrowded;

    public bool IsHandling => _entities.Values.Any(entity => entity.Turn is not null);

    public DateTimeOffset? NextRetry => _retries.TryPeek(out _, out DateTimeOffset time) ? time : null;

    public DateTimeOffset? NextDeadline => _withdrawals.NextDeadline;

    public DateTimeOffset? NextPassivation => _idle.First?.Value.LastTurnAt + context.Spec.IdleTimeout;

    /// <summary>Nothing announces that other partitions have given memory back.</summary>
    public TimeSpan? NextPoll => _awaitingRoom.Count > 0 && _memory.IsShort ? MemoryPoll : null;

    private CommandBodies Bodies => field ??= new(context, _memory);

    private TurnRunner Turns => field ??= new(context, this, planner, reporter, handover, _growth);

    private bool IsFull => _active >= context.Spec.MaxActive || _memory.IsShort;

    /// <returns>Null unless the entity is active or has commands.</returns>
    public Entity? Find(string id) => _entities.GetValueOrDefault(id);

    public void Add(EntityCommand command)
    {
        // No entity has the empty id. It collects the entries that cannot be read.
        string id = command.Entry.Header?.Entity ?? "";
        if (repetitions.TryAnswer(command, isNew: true) || TryReplaceDirectCall(id, command))
        {
            return;
        }

        if (!_entities.TryGetValue(id, out Entity? entity))
        {
            entity = new Entity(id);
            _entities.Add(id, entity);
        }

        bool wasWaiting = entity is { Phase: EntityPhase.Passive, Commands.Count: > 0 };
        if (entity.Commands.Count == 0 && entity.LastTurnAt + context.Spec.IdleTimeout <= context.Now)
        {
            Turns.StopInstance(entity); // Its passivation has been waiting for a commit.
        }

        Weights.Count(entity, command, 1);
        if (EntityOrders.Overtakes(command.Entry))
        {
            entity.Orders.Enqueue(command);
            Advance(entity);
            return;
        }

        entity.Commands.AddLast(command);
        OnWaiting(entity, command);
        if (entity is { IsHeld: true, Deletions: > 0 })
        {
            entity.Held = null; // Its turn gets more room now, or is cancelled.
            wasWaiting = false;
        }

        if (!wasWaiting || entity.Erasures > 0)
        {
            Advance(entity);
        }
    }

    /// <summary>A command begins to wait, for the first time or again.</summary>
    public void OnWaiting(Entity entity, EntityCommand command)
    {
        Bodies.Keep(command);
        _withdrawals.Watch(entity, command);
    }

    /// <summary>Does what the time, or the room that others have left, allows.</summary>
    public void Advance()
    {
        foreach (Entity entity in _withdrawals.MarkOverdue())
        {
            Advance(entity);
        }

        while (NextRetry <= context.Now)
        {
            Resume(_retries.Dequeue());
        }

        while (_idle.First is { } oldest
            && (_active + _awaitingRoom.Count > context.Spec.MaxActive || _memory.WantsIdleRoom
                || NextPassivation <= context.Now))
        {
            Passivate(oldest.Value);
        }

        while (!IsFull && _loading < _memory.MaxLoads && _awaitingRoom.First is { } next)
        {
            Load(next.Value);
        }
    }

    /// <summary>Takes out the waiting commands whose ids were handled after they had arrived.</summary>
    public void AnswerRepetitions()
    {
        foreach (Entity entity in _entities.Values.Where(entity => entity.Commands.Count > 0).ToList())
        {
            EntityCommand first = entity.Commands.First!.Value;
            EntityCommand[] waiting = [.. entity.Commands.Where(command => command != entity.Turn?.Command)];
            Array.ForEach(waiting, command => TryAnswerRepetition(entity, command));
            if (entity.Commands.First?.Value != first)
            {
                Advance(entity);
            }
        }
    }

    /// <summary>Ends the wait of an entity, unless an order has removed its commands meanwhile.</summary>
    public void Resume(Entity entity)
    {
        if (entity.Commands.Count > 0)
        {
            Advance(entity);
        }
    }

    /// <summary>The first of <see cref="Uncommitted"/> is committed.</summary>
    public void OnCommitted(TurnChanges changes)
    {
        Uncommitted.RemoveFirst();
        Settle(changes);
        Entity entity = _entities[changes.Turn.Entity];
        EntityCommand command = entity.Uncommitted.Dequeue();
        if (changes.KeepsPlace)
        {
            entity.Failed = new EntityCommand(changes.Failed!);
            entity.Commands.AddFirst(entity.Failed);
            _memory.Release(command);
            _withdrawals.Forget(command);
            OnWaiting(entity, entity.Failed);
        }
        else
        {
            Forget(entity, command);
        }

        if (changes.Discarded is { } discarded)
        {
            Forget(entity, discarded);
        }

        Advance(entity);
    }

    /// <summary>Fails a turn whose commands cannot be stored. The entity's later turns build on it, and are repeated.
    /// </summary>
    public void OnRefused(Turn refused, JobException refusal)
    {
        Entity entity = _entities[refused.Entity];
        IEnumerable<TurnChanges> own =
            Uncommitted.Where(changes => changes.Turn.Entity.Equals(entity.Id, StringComparison.Ordinal));
        foreach (TurnChanges changes in own.Reverse())
        {
            Uncommitted.Remove(changes);
            Settle(changes);
            entity.Commands.AddFirst(changes.Turn.Command);
        }

        entity.Uncommitted.Clear();
        Turns.Fail(entity, refused, refusal);
    }

    /// <summary>The commands of handlers that are still running stay for the next owner.</summary>
    public void StopInstances()
    {
        foreach (Entity entity in _entities.Values)
        {
            Turns.StopInstance(entity);
        }
    }

    /// <summary>Gives back what the partition has taken of the process's memory and of the store's room.</summary>
    public void Close()
    {
        _memory.Close();
        _growth.Close();
    }

    /// <summary>Takes the next step of one entity.</summary>
    public void Advance(Entity entity)
    {
        bool isCommitted = entity.Uncommitted.Count == 0;
        if (entity.Orders.Count > 0)
        {
            if (isCommitted)
            {
                ApplyOrder(entity);
            }

            return;
        }

        if (Withdrawals.IsNeededFor(entity) && (!isCommitted || TryWithdraw(entity)))
        {
            return;
        }

        switch (entity.Phase)
        {
            case EntityPhase.Passive when !isCommitted || entity.IsHeld:
                break;
            case EntityPhase.Passive when entity.Commands.First is null:
                _entities.Remove(entity.Id);
                break;
            case EntityPhase.Passive when entity.RetryAt is { } time && time > context.Now:
                _retries.Enqueue(entity, time);
                break;
            case EntityPhase.Passive:
                entity.Phase = EntityPhase.AwaitingRoom;
                _awaitingRoom.AddLast(entity.Node);
                Advance(entity);
                break;
            case EntityPhase.AwaitingRoom when entity.NestedCalls > 0:
                Load(entity); // Its callers may have all the room.
                break;
            case EntityPhase.Passivating when isCommitted:
                Passivate(entity);
                break;
            case EntityPhase.AwaitingCommit when isCommitted:
                entity.Phase = EntityPhase.Ready;
                Advance(entity);
                break;
            case EntityPhase.Ready when entity.Turns >= TurnsPerActivation && _awaitingRoom.Count > 0
                && _idle.Count == 0 && IsFull:
                Turns.BeginPassivation(entity);
                Advance(entity);
                break;
            case EntityPhase.Ready when entity.Commands.Count > 0 && entity.Uncommitted.Count < MaxUncommittedTurns
                && (isCommitted || !_memory.IsShort):
                Begin(entity);
                break;
            case EntityPhase.Ready when isCommitted && entity.Node.List is null:
                _idle.AddLast(entity.Node);
                break;
        }
    }

    /// <summary>A caller that gets no reply in time stores its call. The call keeps its place and may be running, but
    /// from now on it is a command of the inbox, which an operator can see and discard.</summary>
    private bool TryReplaceDirectCall(string id, EntityCommand stored)
    {
        if (stored.Caller is not null || _entities.GetValueOrDefault(id) is not { DirectCalls: > 0 } entity)
        {
            return false;
        }

        // The writes of a turn that waits for room are planned already, so its stored copy is only a repetition.
        EntityCommand? direct = entity.Commands.Skip(entity.Turn is { IsPlanned: true } ? 1 : 0).FirstOrDefault(
            one => one.Caller is not null && one.Entry.Name.Equals(stored.Entry.Name, StringComparison.Ordinal));
        if (direct is not null)
        {
            Weights.OnStored(entity, direct);
        }

        return direct is not null;
    }

    private bool TryAnswerRepetition(Entity entity, EntityCommand command)
    {
        bool isRepetition = repetitions.TryAnswer(command, isNew: false);
        if (isRepetition)
        {
            entity.Commands.Remove(command);
            Forget(entity, command);
        }

        return isRepetition;
    }

    private void Forget(Entity entity, EntityCommand command)
    {
        Weights.Count(entity, command, -1);
        _withdrawals.Forget(command);
        _memory.Release(command);
    }

    private void AddUncommitted(Entity entity, TurnChanges changes)
    {
        entity.Uncommitted.Enqueue(changes.Turn.Command);
        Uncommitted.AddLast(changes);
        _memory.Count(changes, 1);
    }

    private void Settle(TurnChanges changes)
    {
        _memory.Count(changes, -1);
        _growth.Settle(changes);
    }

    private void ApplyOrder(Entity entity)
    {
        TurnChanges changes = entity.Apply(entity.Orders.Dequeue(), planner);
        if (entity.Turn is { } running && running.Command == changes.Discarded)
        {
            Turns.BeginPassivation(entity);
        }

        AddUncommitted(entity, changes);
    }

    private bool TryWithdraw(Entity entity)
    {
        List<TurnChanges> planned = _withdrawals.Plan(entity, TryAnswerRepetition);
        if (entity.Turn is { } running && planned.Exists(changes => changes.Turn.Command == running.Command))
        {
            Turns.BeginPassivation(entity);
        }

        planned.ForEach(changes => AddUncommitted(entity, changes));
        return planned.Count > 0;
    }

    private void Load(Entity entity)
    {
        _active++;
        _loading++;
        entity.LeaveQueue();
        entity.Turns = 0;
        entity.Phase = EntityPhase.Loading;
        context.Then(context.RetryAsync(() => context.Setting.Reads.GetAsync(context.Keys.Record(entity.Id))), OnRead);

        void OnRead(KeyValue? stored)
        {
            _loading--;
            if (entity.Commands.Count == 0)
            {
                Turns.BeginPassivation(entity); // Its command was discarded.
                Advance(entity);
                return;
            }

            try
            {
                entity.Record = EntityRecord.Of(stored);
            }
            catch (JobException) when (entity.Commands.First!.Value.LacksBody)
            {
                Turns.BeginPassivation(entity); // Its failure is stored with the body, at the next activation.
                Bodies.Read(entity, Resume);
                return;
            }
            catch (JobException damaged)
            {
                Turns.Fail(entity, NextTurn(entity), damaged);
                return;
            }

            entity.Phase = EntityPhase.Ready;
            _memory.Measure(entity);
            Advance(entity);
        }
    }

    public Turn NextTurn(Entity entity) => entity.TurnOf(entity.Commands.First!.Value, context.Spec.InboxLimit);

    private void Begin(Entity entity)
    {
        if (!context.Job.IsHeld || !handover.TryBegin(entity))
        {
            return;
        }

        entity.LeaveQueue();
        while (entity.Commands.First is { } first && TryAnswerRepetition(entity, first.Value))
        {
            // It has waited behind the command that it repeats.
        }

        if (entity.Commands.First is not { Value: var command } || Withdrawals.IsNeededFor(entity)
            || _withdrawals.TryMarkOverdue(entity, command))
        {
            Advance(entity);
            return;
        }

        // Only the commit shows whether the earlier command keeps its id. And an erasure must find all earlier replies.
        if (entity.Uncommitted.Count > 0 && (entity.Erasures > 0 || entity.Uncommitted.Any(command.Repeats)))
        {
            return;
        }

        if (command.LacksBody)
        {
            Bodies.Read(entity, Resume);
            return;
        }

        Turn turn = NextTurn(entity);
        if (entity.Id is "")
        {
            Turns.Fail(entity, turn, new PermanentFailureException(MessageHeader.Unreadable));
            return;
        }

        if (command.IsIdTaken)
        {
            // Its sender has gone on, so a dead letter and its alert are the only way to tell.
            string reason = StoredReply.WhyIdIsTaken(turn.Entry.Header!.Type, turn.Entry.Id);
            Turns.Fail(entity, turn, new PermanentFailureException(reason));
            return;
        }

        if (planner.TryWithoutActor(turn) is { } changes)
        {
            Finish(entity, changes);
            return;
        }

        if (crashes.IsCause(turn.Entry))
        {
            Turns.BeginPassivation(entity);
            Finish(entity, planner.Quarantine(turn));
        }
        else if (crashes.TryBegin(entity))
        {
            Turns.RunHandler(entity, turn);
            _memory.Measure(entity);
        }
    }

    /// <summary>The turn of the entity's first command has ended, and is to be committed.</summary>
    public void Finish(Entity entity, TurnChanges changes)
    {
        if (changes.Turn.HasDeleted)
        {
            // Neither its fields nor its initial state may pass to the next entity with its id.
            Turns.StopInstance(entity);
        }

        if (changes.Turn.Entry.Header?.Type is EntityOrders.Erase)
        {
            reporter.OnErased(entity.Id);
        }

        entity.Commands.RemoveFirst();
        entity.Record = changes.After;
        entity.Turns++;
        entity.LastTurnAt = context.Now;
        _memory.Measure(entity);
        AddUncommitted(entity, changes);
        Advance(entity);
    }

    private void Passivate(Entity entity)
    {
        _active--;
        entity.LeaveQueue();
        Turns.StopInstance(entity);
        entity.Record = EntityRecord.None;
        _memory.OnPassivated(entity);
        entity.Phase = EntityPhase.Passive;
        Advance(entity);
    }
}

using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>Activates and passivates the entities of a partition, and runs their turns.</summary>
/// <remarks>An entity is passivated only when all its turns are committed, so its next activation reads them.</remarks>
internal sealed class EntityTable(PartitionContext context, PartitionReporter reporter, CrashSearch crashes)
{
    // So a flooded entity is at most two commits ahead of the others.
    private const int MaxUncommittedTurns = 100;

    // After so many, a busy entity makes room for those that wait.
    private const int TurnsPerActivation = 100;

    private readonly TurnPlanner _planner = new(context.Keys, context.Number, context.Options);
    private readonly Dictionary<string, Entity> _entities = new(StringComparer.Ordinal);
    private readonly LinkedList<Entity> _awaitingRoom = [];
    private readonly LinkedList<Entity> _idle = [];
    private readonly PriorityQueue<Entity, DateTimeOffset> _retries = new();
    private int _active;

    /// <summary>The finished turns, in the order in which they must be committed.</summary>
    public LinkedList<TurnChanges> Uncommitted { get; } = [];

    public IEnumerable<Entity> All => _entities.Values;

    public bool HasRoom => _awaitingRoom.Count == 0;

    public bool IsHandling => _entities.Values.Any(entity => entity.Turn is not null);

    public DateTimeOffset? NextRetry => _retries.TryPeek(out _, out DateTimeOffset time) ? time : null;

    public DateTimeOffset? NextPassivation => _idle.First?.Value.LastTurnAt + context.IdleTimeout;

    public void Add(StoredMessage command)
    {
        // No entity has the empty id. It collects the entries that cannot be read.
        string id = command.Header?.Entity ?? "";
        if (!_entities.TryGetValue(id, out Entity? entity))
        {
            entity = new Entity(id);
            _entities.Add(id, entity);
        }

        bool wasWaiting = entity is { Phase: EntityPhase.Passive, Commands.Count: > 0 };
        if (entity.Commands.Count == 0 && entity.LastTurnAt + context.IdleTimeout <= context.Now)
        {
            StopInstance(entity); // Its passivation has been waiting for a commit.
        }

        Count(entity, command, 1);
        if (EntityOrders.Overtakes(command))
        {
            entity.Orders.Enqueue(command);
            Advance(entity);
            return;
        }

        entity.Commands.AddLast(command);
        if (!wasWaiting)
        {
            Advance(entity);
        }
    }

    /// <summary>Does what the time, or the room that others have left, allows.</summary>
    public void Advance()
    {
        while (NextRetry <= context.Now)
        {
            Resume(_retries.Dequeue());
        }

        while (_idle.First is { } oldest
            && (_active + _awaitingRoom.Count > context.MaxActive || NextPassivation <= context.Now))
        {
            Passivate(oldest.Value);
        }

        while (_active < context.MaxActive && _awaitingRoom.First is { } next)
        {
            Load(next.Value);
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
        Entity entity = _entities[changes.Turn.Entity];
        entity.UncommittedTurns--;
        if (changes.KeepsPlace)
        {
            entity.Failed = changes.Failed;
            entity.Commands.AddFirst(changes.Failed!);
        }
        else
        {
            Count(entity, changes.Turn.Entry, -1);
        }

        if (changes.Discarded is { } discarded)
        {
            Count(entity, discarded, -1);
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
            entity.Commands.AddFirst(changes.Turn.Entry);
        }

        entity.UncommittedTurns = 0;
        Fail(entity, refused, refusal);
    }

    /// <summary>The commands of handlers that are still running stay for the next owner.</summary>
    public void StopInstances()
    {
        foreach (Entity entity in _entities.Values)
        {
            StopInstance(entity);
        }
    }

    private void Advance(Entity entity)
    {
        bool isCommitted = entity.UncommittedTurns == 0;
        if (entity.Orders.Count > 0)
        {
            if (isCommitted)
            {
                ApplyOrder(entity);
            }

            return;
        }

        switch (entity.Phase)
        {
            case EntityPhase.Passive when !isCommitted:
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
            case EntityPhase.Ready when entity.Turns >= TurnsPerActivation && !HasRoom && _idle.Count == 0
                && _active >= context.MaxActive:
                BeginPassivation(entity);
                Advance(entity);
                break;
            case EntityPhase.Ready when entity.Commands.Count > 0 && entity.UncommittedTurns < MaxUncommittedTurns:
                Begin(entity);
                break;
            case EntityPhase.Ready when isCommitted && entity.Node.List is null:
                _idle.AddLast(entity.Node);
                break;
        }
    }

    private void ApplyOrder(Entity entity)
    {
        TurnChanges changes = entity.Apply(entity.Orders.Dequeue(), _planner);
        if (entity.Turn is { } running && running.Entry == changes.Discarded)
        {
            BeginPassivation(entity);
        }

        entity.UncommittedTurns++;
        Uncommitted.AddLast(changes);
    }

    private void Load(Entity entity)
    {
        _active++;
        entity.LeaveQueue();
        entity.Turns = 0;
        entity.Phase = EntityPhase.Loading;
        context.Then(context.RetryAsync(() => context.Setting.Reads.GetAsync(context.Keys.Record(entity.Id))), OnRead);

        void OnRead(KeyValue? stored)
        {
            if (entity.Commands.Count == 0)
            {
                BeginPassivation(entity); // Its command was discarded.
                Advance(entity);
                return;
            }

            try
            {
                entity.Record = EntityRecord.Of(stored);
            }
            catch (JobException damaged)
            {
                Fail(entity, NextTurn(entity), damaged);
                return;
            }

            entity.Phase = EntityPhase.Ready;
            Advance(entity);
        }
    }

    private Turn NextTurn(Entity entity) => entity.TurnOf(entity.Commands.First!.Value, context.InboxLimit);

    private void Begin(Entity entity)
    {
        if (context.Job.WasAskedToStop || !context.Job.IsHeld)
        {
            return;
        }

        entity.LeaveQueue();
        Turn turn = NextTurn(entity);
        if (entity.Id is "")
        {
            Fail(entity, turn, new PermanentFailureException(MessageHeader.Unreadable));
            return;
        }

        if (_planner.TryWithoutActor(turn) is { } changes)
        {
            Finish(entity, changes);
            return;
        }

        if (crashes.IsCause(turn.Entry))
        {
            BeginPassivation(entity);
            Finish(entity, _planner.Quarantine(turn));
        }
        else if (crashes.TryBegin(entity))
        {
            RunHandler(entity, turn);
        }
    }

    private void RunHandler(Entity entity, Turn turn)
    {
        if (entity.Instance is null)
        {
            LossSignal stopped = context.Setting.NewSignal();
            entity.Instance = (context.Activate(entity.Id, stopped.Token), stopped);
            context.Setting.Telemetry.Jobs.EntityActivated(context.Kind);
        }

        entity.Phase = EntityPhase.Handling;
        entity.Turn = turn;
        turn.BeganAt = context.Now;
        Task<TurnResult> handling = entity.Instance.Value.Code.HandleAsync(turn)
            .WaitAsync(context.Options.DeliveryTimeout ?? Timeout.InfiniteTimeSpan, context.Job.Time, default);
        context.Then(handling, result => OnHandled(entity, turn, result), fault => OnThrown(entity, turn, fault));
    }

    private void OnHandled(Entity entity, Turn turn, TurnResult result)
    {
        if (entity.Turn != turn)
        {
            return;
        }

        entity.Turn = null;
        entity.Phase = result is TurnResult.NeedsCommit ? EntityPhase.AwaitingCommit : EntityPhase.Ready;
        if (result is TurnResult.NeedsNewInstance)
        {
            StopInstance(entity);
        }

        if (result is not TurnResult.Handled)
        {
            Advance(entity);
            return;
        }

        TurnChanges changes;
        try
        {
            changes = _planner.Succeed(turn);
        }
        catch (JobException tooLarge)
        {
            Fail(entity, turn, tooLarge);
            return;
        }

        Finish(entity, changes);
    }

    private void OnThrown(Entity entity, Turn turn, Exception fault)
    {
        if (entity.Turn == turn)
        {
            reporter.OnThrown(turn, fault);
            Fail(entity, turn, fault);
        }
    }

    private void Fail(Entity entity, Turn turn, Exception fault)
    {
        BeginPassivation(entity);
        Finish(entity, _planner.Fail(turn, fault, context.Now));
    }

    private void Finish(Entity entity, TurnChanges changes)
    {
        if (changes.Turn.HasDeleted)
        {
            StopInstance(entity); // Neither its fields nor its initial state may pass to the next entity with its id.
        }

        entity.Commands.RemoveFirst();
        entity.Record = changes.After;
        entity.Turns++;
        entity.LastTurnAt = context.Now;
        entity.UncommittedTurns++;
        Uncommitted.AddLast(changes);
        Advance(entity);
    }

    private void Passivate(Entity entity)
    {
        _active--;
        entity.LeaveQueue();
        StopInstance(entity);
        entity.Record = EntityRecord.None;
        entity.Phase = EntityPhase.Passive;
        Advance(entity);
    }

    private void BeginPassivation(Entity entity)
    {
        StopInstance(entity);
        entity.Phase = EntityPhase.Passivating;
    }

    private void StopInstance(Entity entity)
    {
        if (entity.Instance is var (code, stopped))
        {
            stopped.Fire(isUrgent: false);
            code.Stop();
            context.Setting.Telemetry.Jobs.EntityPassivated(context.Kind);
        }

        entity.Instance = null;
        entity.Turn = null;
    }

    /// <param name="change">1 for a new command, and -1 for one that etcd no longer has.</param>
    private void Count(Entity entity, StoredMessage command, int change)
    {
        if (command.Header?.Callers?.Count > 0)
        {
            entity.NestedCalls += change;
        }

        bool wasFull = entity.Weight >= context.InboxLimit;
        entity.Weight += change * InboxKeys.WeightOf(command.Name);
        bool isFull = entity.Weight >= context.InboxLimit;
        if (isFull != wasFull)
        {
            reporter.MarkFull(entity.Id, isFull);
        }
    }
}

using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities;

/// <summary>Activates and passivates the entities of a partition, and runs their turns.</summary>
/// <remarks>An entity is passivated only when all its turns are committed, so its next activation reads them.</remarks>
internal sealed class EntityTable(PartitionContext context)
{
    // So a flooded entity is at most two commits ahead of the others.
    private const int MaxUncommittedTurns = 100;

    private readonly TurnPlanner _planner = new(context.Keys, context.Number, context.Options);
    private readonly Dictionary<string, Entity> _entities = new(StringComparer.Ordinal);
    private readonly Queue<Entity> _awaitingRoom = new();
    private readonly LinkedList<(Entity Entity, TimeSpan Since)> _idle = [];
    private readonly PriorityQueue<Entity, DateTimeOffset> _retries = new();
    private int _active;

    /// <summary>The finished turns, in the order in which they must be committed.</summary>
    public LinkedList<TurnChanges> Uncommitted { get; } = [];

    /// <summary>The keys of <see cref="InboxKeys.FullMarker"/> that should exist.</summary>
    public HashSet<string> Full { get; } = new(StringComparer.Ordinal);

    public bool HasRoom => _awaitingRoom.Count == 0;

    public bool IsHandling => _entities.Values.Any(entity => entity.Turn is not null);

    public DateTimeOffset? NextRetry => _retries.TryPeek(out _, out DateTimeOffset time) ? time : null;

    /// <summary>On the monotonic clock.</summary>
    public TimeSpan? NextPassivation => _idle.First?.Value.Since + context.IdleTimeout;

    public void Add(StoredMessage command)
    {
        // No entity has the empty id. It collects the entries that cannot be read.
        string id = command.Header?.Entity ?? "";
        if (!_entities.TryGetValue(id, out Entity? entity))
        {
            entity = new Entity(id);
            _entities.Add(id, entity);
        }

        entity.Commands.AddLast(command);
        ChangeWeight(entity, InboxKeys.WeightOf(command.Name));
        if (entity.Commands.Count == 1)
        {
            Advance(entity);
        }
    }

    /// <summary>Does what the time, or the room that others have left, allows.</summary>
    public void Advance()
    {
        while (NextRetry <= context.Now)
        {
            Advance(_retries.Dequeue());
        }

        while (_idle.First is { } oldest
            && (_active + _awaitingRoom.Count > context.MaxActive || NextPassivation <= context.Setting.Now))
        {
            Passivate(oldest.Value.Entity);
        }

        while (_active < context.MaxActive && _awaitingRoom.TryDequeue(out Entity? entity))
        {
            Load(entity);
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
            entity.Commands.AddFirst(changes.Failed!);
        }
        else
        {
            ChangeWeight(entity, -InboxKeys.WeightOf(changes.Turn.Entry.Name));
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
            entity.StopInstance();
        }
    }

    private void Advance(Entity entity)
    {
        bool isCommitted = entity.UncommittedTurns == 0;
        switch (entity.Phase)
        {
            case EntityPhase.Passive when entity.Commands.First is null:
                _entities.Remove(entity.Id);
                break;
            case EntityPhase.Passive when entity.Commands.First.Value.Header?.RetryAt is { } time && time > context.Now:
                _retries.Enqueue(entity, time);
                break;
            case EntityPhase.Passive:
                entity.Phase = EntityPhase.AwaitingRoom;
                _awaitingRoom.Enqueue(entity);
                break;
            case EntityPhase.Failed when isCommitted:
                Passivate(entity);
                break;
            case EntityPhase.AwaitingCommit when isCommitted:
                entity.Phase = EntityPhase.Ready;
                Begin(entity);
                break;
            case EntityPhase.Ready when entity.Commands.Count > 0 && entity.UncommittedTurns < MaxUncommittedTurns:
                Begin(entity);
                break;
            case EntityPhase.Ready when isCommitted:
                entity.IdleNode ??= _idle.AddLast((entity, context.Setting.Now));
                break;
        }
    }

    private void Load(Entity entity)
    {
        _active++;
        entity.Phase = EntityPhase.Loading;
        context.Then(context.RetryAsync(() => context.Setting.Reads.GetAsync(context.Keys.Record(entity.Id))), OnRead);

        void OnRead(KeyValue? stored)
        {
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

    private static Turn NextTurn(Entity entity) =>
        new(entity.Id, entity.Commands.First!.Value, entity.Record) { FollowsCommit = entity.UncommittedTurns == 0 };

    private void Begin(Entity entity)
    {
        if (context.Job.WasAskedToStop || !context.Job.IsHeld)
        {
            return;
        }

        EndIdling(entity);
        Turn turn = NextTurn(entity);
        if (entity.Id is "")
        {
            Fail(entity, turn, new PermanentFailureException(MessageHeader.Unreadable));
            return;
        }

        if (entity.Record.HasCancelled(turn.Entry))
        {
            Finish(entity, _planner.Skip(turn));
            return;
        }

        if (entity.Instance is null)
        {
            LossSignal stopped = context.Setting.NewSignal();
            entity.Instance = (context.Activate(entity.Id, stopped.Token), stopped);
        }

        entity.Phase = EntityPhase.Handling;
        entity.Turn = turn;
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
            entity.StopInstance();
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
        if (entity.Turn != turn)
        {
            return;
        }

        // A call's exception goes to its caller, and is often an ordinary refusal.
        if (turn.Entry.Header!.Callers is null)
        {
            context.Setting.Telemetry.Jobs.Failed("AO-JOB-0331", JobAddress.Of(context.Kind, entity.Id), fault);
        }

        Fail(entity, turn, fault);
    }

    private void Fail(Entity entity, Turn turn, Exception fault)
    {
        entity.StopInstance();
        entity.Phase = EntityPhase.Failed;
        Finish(entity, _planner.Fail(turn, fault, context.Now));
    }

    private void Finish(Entity entity, TurnChanges changes)
    {
        entity.Commands.RemoveFirst();
        entity.Record = changes.After;
        entity.UncommittedTurns++;
        Uncommitted.AddLast(changes);
        Advance(entity);
    }

    private void Passivate(Entity entity)
    {
        _active--;
        EndIdling(entity);
        entity.StopInstance();
        entity.Record = EntityRecord.None;
        entity.Phase = EntityPhase.Passive;
        Advance(entity);
    }

    private void EndIdling(Entity entity)
    {
        if (entity.IdleNode is { } node)
        {
            _idle.Remove(node);
            entity.IdleNode = null;
        }
    }

    private void ChangeWeight(Entity entity, int change)
    {
        bool wasFull = entity.Weight >= context.InboxLimit;
        entity.Weight += change;
        bool isFull = entity.Weight >= context.InboxLimit;
        if (isFull != wasFull)
        {
            Full.SymmetricExceptWith([context.Keys.Inbox.FullMarker(context.Kind, EntityHash.Of(entity.Id))]);
        }
    }
}

namespace ActorOrchestrator.Entities.Bounds;

/// <summary>Lets the turns of a partition into a store that has room for them, and holds back the others.</summary>
/// <remarks>A turn that is held back is dropped, as in a crash, and its command waits in its place. That writes
/// nothing, and uses up no attempt.</remarks>
internal sealed class GrowthGate(PartitionContext context)
{
    // More due reminders stay where they are, and cost no memory.
    private const int MaxHeldForReminders = 200;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly List<(Entity Entity, long Bytes, double Share)> _held = [];
    private long _taken;
    private bool _isPolling;

    public bool IsCrowded => _held.Count >= MaxHeldForReminders;

    public JobException Refusal => new("AO-JOB-0330", $"There is no room for its changes: {Room.Refusal}");

    private StoreRoom Room => context.Setting.Entities.Room;

    /// <param name="then">Gets whether the turn may be committed. It is called later if etcd must be asked.</param>
    public void Admit(Entity entity, TurnChanges changes, Action<bool> then)
    {
        if (changes.Shrinks)
        {
            then(true);
        }
        else if (Room.TryTake(changes.Bytes))
        {
            OnTaken();
        }
        else
        {
            context.Then(Room.CheckAsync(), () =>
            {
                if (Room.TryTake(changes.Bytes, ShareFor(entity, changes)))
                {
                    OnTaken();
                }
                else
                {
                    then(false);
                }
            });
        }

        void OnTaken()
        {
            changes.HasRoom = true;
            _taken += changes.Bytes;
            then(true);
        }
    }

    /// <summary>The turn is committed, or never will be.</summary>
    public void Settle(TurnChanges changes)
    {
        if (changes.HasRoom)
        {
            _taken -= changes.Bytes;
            Room.Settle(changes.Bytes);
        }
    }

    /// <param name="resume">Called for each entity whose turn would now fit.</param>
    public void Hold(Entity entity, TurnChanges dropped, Action<Entity> resume)
    {
        entity.Held = dropped.Turn.Command;
        _held.Add((entity, dropped.Bytes, ShareFor(entity, dropped)));
        PollSoon(resume);
    }

    public void Close() => Room.Settle(_taken);

    private static double ShareFor(Entity entity, TurnChanges changes)
    {
        if (entity.Deletions > 0 && changes.Turn.Entry.Header!.Reminder is null)
        {
            return StoreRoom.BeforeDeletion;
        }

        return changes.Grows && changes.Turn.Entry.Header!.Callers is null ? StoreRoom.ForGrowth : StoreRoom.ForChanges;
    }

    private void PollSoon(Action<Entity> resume)
    {
        if (!_isPolling && _held.Count > 0)
        {
            _isPolling = true;
            context.After("room", PollInterval, () => context.Then(Room.CheckAsync(), () => OnPolled(resume)));
        }
    }

    private void OnPolled(Action<Entity> resume)
    {
        _isPolling = false;
        (Entity Entity, long Bytes, double Share)[] held = [.. _held];
        _held.Clear();

        // All partitions see the same room, and a handler should not run again in vain.
        long resumed = 0;
        foreach ((Entity entity, long bytes, double share) in held.Where(one => one.Entity.IsHeld))
        {
            if ((resumed * context.Partitions) + bytes > Room.RoomBelow(share))
            {
                _held.Add((entity, bytes, share));
                continue;
            }

            resumed += bytes;
            entity.Held = null;
            resume(entity);
        }

        PollSoon(resume);
    }
}

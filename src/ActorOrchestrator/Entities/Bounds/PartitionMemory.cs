namespace ActorOrchestrator.Entities.Bounds;

/// <summary>One partition's part of the <see cref="EntityMemory"/>.</summary>
/// <remarks>A partition may exceed its fair share while the process has room. Only those that do are ever short, so
/// none has to wait for another.</remarks>
internal sealed class PartitionMemory
{
    // An Akka actor with its mailbox, its handlers and its scope.
    private const int ActorBytes = 8 * 1024;

    // A state or a command is there as bytes, and as objects, whose strings alone are twice as large.
    private const int DecodedFactor = 4;

    private readonly EntityMemory _process;
    private long _activeBytes;
    private long _bodyBytes;

    public PartitionMemory(EntityMemory process)
    {
        _process = process;
        process.AddPartitions(1);
    }

    public bool IsShort => _process.ActiveBytes > _process.ActiveLimit && _activeBytes > _process.FairShare;

    /// <summary>Idle entities leave before anyone is short, because their partitions may be asleep by then.</summary>
    public bool WantsIdleRoom => _process.ActiveBytes > _process.ActiveLimit / 8 * 7;

    /// <summary>How many records may be read at once. Any of them may have the largest size.</summary>
    public long MaxLoads => Math.Max(1, _process.FairShare / (DecodedFactor * Limits.InputBytes));

    /// <summary>Counts an active entity as it is now.</summary>
    public void Measure(Entity entity)
    {
        int stored = (entity.Record.State?.Length ?? 0) + (entity.Turn?.Entry.Value.Length ?? 0);
        SetBytes(entity, ActorBytes + (DecodedFactor * stored));
    }

    public void OnPassivated(Entity entity) => SetBytes(entity, 0);

    /// <param name="change">1 when the turn has ended, and -1 when it is committed or undone.</param>
    public void Count(TurnChanges turn, int change) => AddActive(change * 2 * turn.Bytes); // Encoded, and in a request.

    /// <summary>Counts the body of a waiting command if there is room for it.</summary>
    public bool TryKeep(EntityCommand command)
    {
        bool hasRoom = _process.BodyBytes + command.BodyLength <= _process.BodyLimit;
        if (hasRoom && !command.IsBodyCounted)
        {
            command.IsBodyCounted = true;
            AddBodies(command.BodyLength);
        }

        return command.IsBodyCounted;
    }

    public void Release(EntityCommand command)
    {
        AddBodies(command.IsBodyCounted ? -command.BodyLength : 0);
        command.IsBodyCounted = false;
    }

    public void Close()
    {
        AddActive(-_activeBytes);
        AddBodies(-_bodyBytes);
        _process.AddPartitions(-1);
    }

    private void SetBytes(Entity entity, int bytes)
    {
        AddActive(bytes - entity.Bytes);
        entity.Bytes = bytes;
    }

    private void AddActive(long bytes)
    {
        _activeBytes += bytes;
        _process.AddActive(bytes);
    }

    private void AddBodies(long bytes)
    {
        _bodyBytes += bytes;
        _process.AddBodies(bytes);
    }
}

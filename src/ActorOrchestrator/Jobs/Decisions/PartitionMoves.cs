using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Jobs;

/// <summary>The partitions of entities that are between two owners: stopped at the old one, and not yet open at the new
/// one. Pure.</summary>
/// <remarks>Partitions that move together share each queue on their way, so all of them pause until nearly the last has
/// opened. The limit for all kinds bounds those queues. The limit for one kind bounds the bytes, because a new owner
/// reads a partition's ids, and the partitions of a kind have equal shares of them.</remarks>
internal sealed class PartitionMoves
{
    public const int MaxPerKind = 2;
    public const int Max = 16;

    // A partition that never opens must not hold up the others.
    public static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, (string Kind, TimeSpan Since)> _moves = new(StringComparer.Ordinal);
    private TimeSpan _now;

    public bool IsEmpty => _moves.Count == 0;

    public bool IsFull => _moves.Count >= Max;

    /// <summary>How many more partitions of a kind may begin to move.</summary>
    public int RoomFor(string kind)
    {
        if (IsFull)
        {
            return 0;
        }

        int ofKind = _moves.Values.Count(move => move.Kind.Equals(kind, StringComparison.Ordinal));
        return Math.Clamp(MaxPerKind - ofKind, 0, Max - _moves.Count);
    }

    /// <summary>Sets the time, and forgets the moves that have taken too long.</summary>
    public void AdvanceTo(TimeSpan now)
    {
        _now = now;
        foreach ((string path, (_, TimeSpan since)) in _moves)
        {
            if (now - since >= MaxTime)
            {
                _moves.Remove(path);
            }
        }
    }

    public void Add(string path) => _moves[path] = (JobAddress.FromPath(path).Kind, _now);

    public void Remove(string path) => _moves.Remove(path);
}

using System.Runtime.InteropServices;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>What has been read, and waits for the sink. Pure.</summary>
internal sealed class Gathering
{
    private readonly Queue<Part> _parts = new();
    private Part? _last;

    /// <summary>Of all that waits; see <see cref="WeightOf"/>.</summary>
    public long Weight { get; private set; }

    /// <summary>Whether not even a cursor waits.</summary>
    public bool IsEmpty => _parts.Count is 0;

    /// <summary>A sink is slow for each change or for each byte, so a change counts once for each KiB begun.</summary>
    public static long WeightOf(Change change) => (change.SizeBytes + Limits.WeightBytes - 1) / Limits.WeightBytes;

    /// <summary>These must neither overtake a row nor be overtaken, and a sink may send a batch side by side.</summary>
    public static bool IsAlone(Change change) => change.Kind is ChangeKind.Truncate
        || change is { Kind: ChangeKind.Ddl, Detail: SchemaChange { IsOfSnapshot: false } };

    /// <param name="changes">Of one piece.</param>
    /// <param name="after">Where to continue once they are durable.</param>
    /// <param name="time">When they happened.</param>
    public void Add(List<Change> changes, Cursor? after, DateTimeOffset? time)
    {
        if (changes is [] && !IsEmpty)
        {
            _last!.After = after ?? _last.After;
        }
        else if (changes is not [] || after is not null)
        {
            _parts.Enqueue(_last = new Part(changes, time) { After = after, Weight = changes.Sum(WeightOf) });
            Weight += _last.Weight;
        }
    }

    /// <summary>At least one change, if one waits.</summary>
    /// <param name="amount">The weight that is wanted.</param>
    /// <param name="cuts">Whether a batch may end inside a piece of the log. It never ends inside a chunk of a
    /// snapshot, which has other rows when it is read again.</param>
    public Batch Take(long amount, bool cuts)
    {
        List<Change> taken = new((int)Math.Min(Weight, amount));
        (long weight, Cursor? after, DateTimeOffset? oldest) = (0, null, null);
        while (_parts.TryPeek(out Part? part))
        {
            bool isCut = cuts && part.Changes is not [{ IsOfSnapshot: true }, ..];
            if (!isCut && weight > 0 && weight + part.Weight > amount)
            {
                break;
            }

            oldest ??= part.Changes is [] ? null : part.Time;
            weight += part.MoveTo(taken, isCut ? amount - weight : long.MaxValue);
            if (!part.IsDone)
            {
                break;
            }

            after = _parts.Dequeue().After ?? after;
        }

        Weight -= weight;
        _last = IsEmpty ? null : _last;
        return new Batch([.. taken], weight, after, oldest.GetValueOrDefault());
    }

    private sealed class Part(List<Change> changes, DateTimeOffset? time)
    {
        private int _taken;

        public List<Change> Changes => changes;

        public DateTimeOffset? Time => time;

        public required Cursor? After { get; set; }

        public required long Weight { get; set; }

        public bool IsDone => _taken == changes.Count;

        /// <returns>The weight that has moved.</returns>
        public long MoveTo(List<Change> batch, long room)
        {
            long moved = 0;
            foreach (Change change in CollectionsMarshal.AsSpan(changes)[_taken..])
            {
                // What rules have made of one change stays together, since a status knows it only by its number.
                bool isFull = moved >= room && !(_taken > 0 && IsSame(changes[_taken - 1], change));

                if (batch is [var first, ..] && (isFull || IsAlone(first) || IsAlone(change)))
                {
                    break;
                }

                batch.Add(change);
                moved += WeightOf(change);
                _taken++;
            }

            Weight -= moved;
            return moved;
        }

        private static bool IsSame(Change one, Change other) => (one.Ts, one.Number) == (other.Ts, other.Number);
    }
}

/// <summary>One write to a sink.</summary>
/// <param name="Changes">None if only the log has moved.</param>
/// <param name="Weight">Theirs.</param>
/// <param name="After">The last cursor that they complete; null for none.</param>
/// <param name="Oldest">When the first one happened.</param>
internal sealed record Batch(Change[] Changes, long Weight, Cursor? After, DateTimeOffset Oldest)
{
    /// <summary>The timestamp at which a sink got it ahead of its write; null if none did.</summary>
    public long? QueuedAt { get; init; }
}

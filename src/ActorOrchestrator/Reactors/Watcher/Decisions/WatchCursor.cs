using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>Knows up to where events were taken, and takes each once (L2). Pure.</summary>
/// <param name="prefix">Keys outside it are not ours.</param>
internal sealed class WatchCursor(KeyPrefix prefix)
{
    /// <summary>The watermark: every event up to this revision was taken. It comes from events and from progress that
    /// can be trusted, never from the header of a response: a watch that catches up gets old events under the newest
    /// header.</summary>
    public long Watermark { get; private set; }

    /// <summary>Events that came a second time.</summary>
    public long Duplicates { get; private set; }

    /// <summary>Events of keys that nobody asked for.</summary>
    public long Outside { get; private set; }

    /// <summary>A prefix whose keys are left out, and only move the watermark.</summary>
    public KeyRange? Skipped { get; init; }

    public bool Skips(KeyValue kv) => Skipped is { } skipped && kv.Key.Span.StartsWith(skipped.Key.Span);

    /// <summary>A list has shown everything at this revision.</summary>
    public void Reset(long revision) => Watermark = revision;

    /// <summary>Takes whole revisions in.</summary>
    /// <returns>What is new.</returns>
    public ImmutableArray<FeedChange> Take(WatchBatch batch)
    {
        var changes = ImmutableArray.CreateBuilder<FeedChange>(batch.Events.Count);
        long complete = Math.Max(Watermark, batch.CompleteTo);
        foreach (Event one in batch.Events)
        {
            var key = new EtcdKey(one.Kv.Key);
            if (one.Kv.ModRevision <= Watermark)
            {
                // A late answer of a member that lags must not bring a deleted key back.
                Duplicates++;
            }
            else if (!prefix.Contains(key))
            {
                Outside++;
            }
            else if (!Skips(one.Kv))
            {
                changes.Add(new FeedChange(
                    key, one.Type is Event.Types.EventType.Delete ? null : KeyState.Of(one.Kv), one.Kv.ModRevision));
            }

            complete = Math.Max(complete, one.Kv.ModRevision);
        }

        Watermark = complete;
        return changes.DrainToImmutable();
    }
}

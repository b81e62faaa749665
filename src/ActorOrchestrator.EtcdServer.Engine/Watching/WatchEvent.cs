using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>A change as it is told.</summary>
/// <param name="Change">What happened.</param>
/// <param name="Before">What the key was before it; null if there was none, or if it is gone (H7). Taken once, since a
/// compaction takes it from the record at any time.</param>
internal readonly record struct WatchEvent(Record Change, Record? Before)
{
    // A record's own objects: what an event keeps in memory besides its bytes, about.
    private const int Overhead = 100;

    /// <summary>An estimate of the memory that it keeps. What was before is some other event's.</summary>
    public int Weight => Change.Encoded.Length + Overhead;

    /// <summary>Takes what is needed of a change.</summary>
    /// <param name="change">The change.</param>
    /// <param name="compactRevision">What was there before this revision is not told any more.</param>
    public static WatchEvent Of(Record change, long compactRevision) =>
        new(change, change.PairBefore(compactRevision));
}

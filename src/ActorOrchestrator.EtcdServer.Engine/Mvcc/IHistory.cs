namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The store as it was at one revision, for whoever reads its changes. Immutable, for all threads.</summary>
internal interface IHistory
{
    /// <summary>The newest revision in it; 1 when nothing was ever written.</summary>
    long Revision { get; }

    /// <summary>Everything before this revision is gone; −1 when nothing was ever compacted.</summary>
    long CompactRevision { get; }

    /// <summary>Where the changes since a revision begin.</summary>
    /// <param name="revision">Above <see cref="CompactRevision"/>, or equal to it: a key that was deleted exactly there
    /// is still told.</param>
    /// <returns>A position for <see cref="ReadAt"/>; the end if there is no such change.</returns>
    long PositionOf(long revision);

    /// <summary>A run of changes in the order of revisions.</summary>
    /// <param name="position">Go on with this one plus the length of the answer.</param>
    /// <returns>Never across the end of a block, so a revision may go on in the next run. Null where a change was
    /// compacted. Empty at the end.</returns>
    ReadOnlySpan<Record?> ReadAt(long position);
}

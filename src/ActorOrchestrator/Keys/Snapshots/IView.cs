namespace ActorOrchestrator;

/// <summary>A value that is derived from all keys, and updated incrementally with each change.</summary>
/// <remarks>
/// Immutable: <see cref="Apply"/> returns the next one. It is called for each change in the order of revisions, on one
/// thread, and again from the beginning after a rebuild. If it throws, the view is rebuilt once, then disabled until
/// the tree restarts; reading it throws, and the rest of the snapshot works.
/// </remarks>
/// <typeparam name="TSelf">The view itself.</typeparam>
internal interface IView<TSelf>
    where TSelf : class, IView<TSelf>
{
    /// <summary>The view of no keys.</summary>
    static abstract TSelf Empty { get; }

    /// <summary>The view after one more change.</summary>
    TSelf Apply(in KeyChange change);
}

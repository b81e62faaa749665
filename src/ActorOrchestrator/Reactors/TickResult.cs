namespace ActorOrchestrator;

/// <summary>The result of a tick.</summary>
/// <example><code>
/// TickResult once = TickResult.Commit(sale);
/// TickResult again = new TickResult.Continue([sale]) { RequeueAfter = TimeSpan.FromSeconds(5) };
/// </code></example>
public abstract record TickResult
{
    private TickResult()
    {
    }

    /// <summary>Nothing to do until something changes.</summary>
    public static TickResult Nothing { get; } = new Continue([]);

    /// <summary>Commits groups of patches, each atomically, in their order.</summary>
    public static TickResult Commit(params ReadOnlySpan<PatchGroup> groups) => new Continue([.. groups]);

    /// <summary>Commits the last groups; then the tree finishes.</summary>
    public static TickResult Finish(params ReadOnlySpan<PatchGroup> groups) => new Finished([.. groups]);

    /// <summary>Commits groups and keeps ticking.</summary>
    /// <param name="Groups">Committed in their order. The first 10,000 are taken; the others are rejected with
    /// AO-REA-2504, and the next tick can return them again.</param>
    public sealed record Continue(ImmutableArray<PatchGroup> Groups) : TickResult
    {
        /// <summary>Ticks again after this time, even if nothing changes.</summary>
        /// <value>The default is null: no requeue. 1 millisecond to 24 hours.</value>
        public TimeSpan? RequeueAfter { get; init; }

        /// <summary>
        /// Side effects that run once each, after all groups have settled and while the tree may still write, even if
        /// groups were refused. For an effect that depends on one group, use <see cref="PatchGroup.Then"/>.
        /// </summary>
        public ImmutableArray<Effect> Effects { get; init; } = [];

        /// <summary>Whether work is due that did not fit into this tick: the next one follows without a pause.
        /// </summary>
        internal bool HasBacklog { get; init; }

        /// <summary>The names of the groups.</summary>
        public override string ToString() => $"commit {TextOf(Groups)}";
    }

    /// <summary>Commits the last groups, and ends. A leader then resigns.</summary>
    /// <param name="Groups">Retried through any number of conflicts, and committed before the tree finishes.</param>
    public sealed record Finished(ImmutableArray<PatchGroup> Groups) : TickResult
    {
        /// <summary>The names of the last groups.</summary>
        public override string ToString() => $"commit {TextOf(Groups)}, and finish";
    }

    /// <summary>Cannot decide now. Nothing is committed; the next tick comes after an increasing backoff.</summary>
    /// <param name="Code">An error code defined by the application.</param>
    /// <param name="Reason">A human-readable explanation.</param>
    public sealed record Faulted(string Code, string Reason) : TickResult;

    private static string TextOf(ImmutableArray<PatchGroup> groups) =>
        ListText.Of(groups.IsDefault ? [] : groups.Select(group => group?.Name ?? "null"));
}

/// <summary>A side effect of a decision outside the store, such as sending a message to an actor.</summary>
/// <param name="Act">
/// Called once, on the tree's thread, so it must not block. It is lost if the process dies first; keep anything that
/// must survive in the store.
/// </param>
public sealed record Effect(Action Act);

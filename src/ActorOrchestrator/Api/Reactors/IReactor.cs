namespace ActorOrchestrator;

/// <summary>All that a user has to write: what should change, given what is there.</summary>
/// <remarks>
/// <para>
/// <b>Who calls.</b> The tree of this reactor, one call at a time, never on two threads at once, and never while a
/// patch of an earlier call is pending. A new instance is made for each tenure, and after a call that threw. The one of
/// the first tenure is made when the process starts, so that a missing dependency is found then.
/// </para>
/// <para>
/// <b>What it may do.</b> Compute. No I/O, no waiting, no clock and no randomness of its own: the same snapshot and the
/// same context give the same answer. Both may be kept.
/// </para>
/// <para>
/// <b>On failure.</b> What it throws is caught: nothing is committed, and it is called again after 1 second, then with
/// increasing delays. A failure that is expected is better reported as <see cref="TickResult.Faulted"/>.
/// </para>
/// </remarks>
/// <example><code>
/// sealed class Restocker : IReactor
/// {
///     public TickResult Tick(Snapshot snapshot, TickContext context) => snapshot.Get(Stock, "tea").OrElse(0) == 0
///         ? TickResult.Commit(PatchGroup.Named("tea").Mutate(Stock, "tea", old => Patch.Set(old.OrElse(0) + 10)))
///         : TickResult.Nothing;
/// }
/// </code></example>
public interface IReactor
{
    /// <summary>Decides what to change.</summary>
    /// <param name="snapshot">All keys of the prefix at one revision, with all that this tree has committed.</param>
    /// <param name="context">Everything that is not in the snapshot.</param>
    TickResult Tick(Snapshot snapshot, TickContext context);
}

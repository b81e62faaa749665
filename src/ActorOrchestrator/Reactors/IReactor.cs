namespace ActorOrchestrator;

/// <summary>
/// The interface that an application implements: given the current state, it decides what should change.
/// </summary>
/// <remarks>
/// <para>
/// <b>Threading.</b> The reactor's tree makes one call at a time, never on two threads at once, and never while a patch
/// from an earlier call is pending. A new instance is created for each tenure, and after a call that threw. The first
/// instance is created at process start, so that a missing dependency is found early.
/// </para>
/// <para>
/// <b>Lifetime.</b> Each instance has its own scope of the container. When the tenure ends,
/// <see cref="TickContext.Lost"/> fires, and the instance is disposed of, by <see cref="IAsyncDisposable"/> or else
/// <see cref="IDisposable"/>, and then its scope. A leader that resigns waits for that. One that is cut off from etcd
/// has <see cref="AdvancedOrchestratorOptions.LeaseMargin"/> until its successor may begin.
/// </para>
/// <para>
/// <b>Purity.</b> A reactor only computes: no I/O, no blocking, and no clock or randomness of its own. The same
/// snapshot and context must give the same result. It may keep references to both.
/// </para>
/// <para>
/// <b>Failure.</b> Exceptions are caught: nothing is committed, and the reactor is called again after 1 second, then
/// with increasing delays. Report an expected failure as <see cref="TickResult.Faulted"/> instead.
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
    /// <param name="snapshot">
    /// All keys of the prefix at one revision, including everything that this tree has committed.
    /// </param>
    /// <param name="context">Everything that is not in the snapshot.</param>
    TickResult Tick(Snapshot snapshot, TickContext context);
}

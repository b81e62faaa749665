namespace ActorOrchestrator;

/// <summary>Asks an actor that is a reactor what should change. It replies to the sender with a
/// <see cref="TickResult"/>, within <see cref="AdvancedReactorOptions.TickBudget"/>, and may await other work first.
/// </summary>
/// <param name="Snapshot">All keys of the prefix at one revision, with everything that earlier ticks have committed.
/// </param>
/// <param name="Context">Everything that is not in the snapshot.</param>
public sealed record ReactorTick(Snapshot Snapshot, TickContext Context) : ILocalMessage;

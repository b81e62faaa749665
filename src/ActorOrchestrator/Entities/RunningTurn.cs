using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Ids;

namespace ActorOrchestrator.Entities;

/// <summary>The turn of the code that is running. It flows across awaits, so a task that outlives its handler cannot
/// change a later turn.</summary>
/// <param name="Owner">The entity's behavior.</param>
internal sealed record RunningTurn(object Owner, OrchestratorSetting Setting, string Kind, Turn Turn) : IRetriedWork
{
    /// <summary>Null outside of handlers.</summary>
    public static RunningTurn? Current
    {
        get => RetriedWork.Current is RunningTurn { HasEnded: false } running ? running : null;
        set => RetriedWork.Current = value;
    }

    /// <summary>The entities that would wait for a call that is made now.</summary>
    public static IReadOnlyList<string> Callers =>
        Current is { } running ? [.. running.Turn.Entry.Header!.Callers ?? [], running.Address] : [];

    // A failed call leaves the inbox, and runs again when the work that has made it is retried.
    public IdHold? Hold =>
        HasEnded ? null : Turn.Entry.Header!.Hold ?? new EntityKeys(Setting.Entities.Keys, Kind).HoldOf(Turn.Entry);

    public TimeSpan? RepeatWindow => HasEnded ? null : IdRetention.RepeatWindowOf(Turn.Entry.Header!);

    public SentIds? SentIds => HasEnded ? null : LazyInitializer.EnsureInitialized(ref field);

    private string Address => $"{Setting.Root}{Kind}/{Turn.Entity}";

    public bool HasEnded { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }
}

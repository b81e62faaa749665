namespace ActorOrchestrator.Entities;

/// <summary>The turn of the code that is running. It flows across awaits, so a task that outlives its handler cannot
/// change a later turn.</summary>
/// <param name="Owner">The entity's behavior.</param>
/// <param name="Address">Names the entity in <see cref="Callers"/>.</param>
internal sealed record RunningTurn(object Owner, string Address, Turn Turn)
{
    private static readonly AsyncLocal<RunningTurn?> Local = new();

    /// <summary>Null outside of handlers.</summary>
    public static RunningTurn? Current
    {
        get => Local.Value is { HasEnded: false } running ? running : null;
        set => Local.Value = value;
    }

    /// <summary>The entities that would wait for a call that is made now.</summary>
    public static IReadOnlyList<string> Callers =>
        Current is { } running ? [.. running.Turn.Entry.Header!.Callers ?? [], running.Address] : [];

    public bool HasEnded { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }
}

namespace ActorOrchestrator.Activations;

/// <summary>Code that the library runs again after a failure: a handler, a run of a schedule, or a batch of a feed.
/// </summary>
internal interface IRetriedWork
{
    /// <summary>Null while there is nothing to retry.</summary>
    IdHold? Hold { get; }

    /// <summary>For how long a caller may make it run again, which etcd does not show; null if nobody may.</summary>
    TimeSpan? RepeatWindow => null;

    /// <summary>Of the running attempt; null if there is none.</summary>
    SentIds? SentIds { get; }
}

/// <summary>Tells a sender for which retried work it runs, so that its ids outlast the retries.</summary>
internal sealed record RetriedWork(IdHold? Hold) : IRetriedWork
{
    private static readonly AsyncLocal<IRetriedWork?> Ambient = new();

    public SentIds SentIds { get; } = new();

    /// <summary>It flows across awaits.</summary>
    public static IRetriedWork? Current
    {
        get => Ambient.Value;
        set => Ambient.Value = value;
    }

    /// <returns>Null for a command without an id, and for code that the library does not retry.</returns>
    public static IdHold? HoldOf(string? id) => id is null ? null : Current?.Hold ?? DeliveryTicket.OfRunningCode?.Hold;

    /// <inheritdoc cref="HoldOf" path="/returns"/>
    public static SentIds? SentIdsOf(string? id) =>
        id is null ? null : Current?.SentIds ?? DeliveryTicket.OfRunningCode?.SentIds;

    /// <returns>Null for a command without an id, and for code that no caller repeats.</returns>
    public static TimeSpan? RepeatWindowOf(string? id) => id is null ? null : Current?.RepeatWindow;
}

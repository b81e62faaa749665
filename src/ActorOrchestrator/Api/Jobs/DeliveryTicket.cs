namespace ActorOrchestrator.Api.Jobs;

/// <summary>The state of one attempt to deliver a stored message. The job's code and the host race to end it, and
/// exactly one of them wins. Thread-safe.</summary>
internal sealed class DeliveryTicket
{
    private State _state;
    private int _handlers;

    private enum State
    {
        Offered,
        Begun,
        Acknowledged,
        Withdrawn,
    }

    public required string Id { get; init; }

    public string? ReminderName { get; init; }

    public DateTimeOffset StoredAt { get; init; }

    public DateTimeOffset? DueAt { get; init; }

    public int Attempt { get; init; } = 1;

    public string? LastError { get; init; }

    /// <summary>The instance that may acknowledge it.</summary>
    public IJob? Owner { get; set; }

    /// <summary>Called on any thread when a handler has returned without acknowledging it.</summary>
    public Action? OnLeftOpen { get; set; }

    /// <summary>Called on any thread when the actor has no handler for it.</summary>
    public Action? OnUnhandled { get; set; }

    /// <summary>Whether the job's code has got it, and has not acknowledged it.</summary>
    public bool IsOpen => Current is State.Begun;

    public bool IsWithdrawn => Current is State.Withdrawn;

    /// <summary>How often a handler was entered for it; more than once if the actor has stashed it.</summary>
    public int Handlers => Volatile.Read(ref _handlers);

    /// <summary>Why the attempt has failed; null if it was only interrupted. Set when it is withdrawn.</summary>
    public string? Failure { get; set; }

    /// <summary>Whether the checkpoint may have its effect although it has failed, so that it must not be retried.
    /// </summary>
    public bool MayBeApplied { get; set; }

    private State Current => Interlocked.CompareExchange(ref _state, State.Offered, State.Offered);

    /// <exception cref="ArgumentException">The library has not made it.</exception>
    public static DeliveryTicket Of(IDelivery delivery) => (delivery as ITicketed)?.Ticket
        ?? throw new ArgumentException("It is not a delivery that a job has received.", nameof(delivery));

    public void OnHandlerEntered()
    {
        Interlocked.Increment(ref _handlers);
        TryChange(State.Offered, State.Begun);
    }

    public void OnHandlerLeft()
    {
        if (IsOpen)
        {
            OnLeftOpen?.Invoke();
        }
    }

    public bool TryAcknowledge() => TryChange(State.Begun, State.Acknowledged);

    /// <summary>Ends the attempt, unless it is acknowledged.</summary>
    /// <returns>Whether the job's code had got it.</returns>
    public bool Withdraw() => !TryChange(State.Offered, State.Withdrawn) && TryChange(State.Begun, State.Withdrawn);

    /// <summary>The save that had acknowledged it was not written, and never will be.</summary>
    public void RevokeAcknowledgement() => TryChange(State.Acknowledged, State.Begun);

    private bool TryChange(State from, State to) => Interlocked.CompareExchange(ref _state, to, from) == from;
}

/// <summary>A delivery of any type.</summary>
internal interface ITicketed
{
    DeliveryTicket Ticket { get; }
}

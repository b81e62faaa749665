namespace ActorOrchestrator.Activations;

/// <summary>The state of one attempt to deliver a stored message. The job's code and the host race to end it, and
/// exactly one of them wins. Thread-safe.</summary>
internal sealed class DeliveryTicket
{
    private static readonly AsyncLocal<DeliveryTicket?> Ambient = new();

    private State _state;
    private int _handlers;
    private volatile bool _isRecalled;

    private enum State
    {
        Offered,
        Begun,
        Acknowledged,
        Withdrawn,
    }

    /// <summary>Stands for an actor's work that belongs to no delivery, such as queries and timers.</summary>
    public static DeliveryTicket OtherWork { get; } = new() { Id = "" };

    /// <summary>The delivery for which the running code works, or <see cref="OtherWork"/>. Null if that is unknown, as
    /// in a method or a child actor.</summary>
    public static DeliveryTicket? OfRunningCode { get => Ambient.Value; set => Ambient.Value = value; }

    public required string Id { get; init; }

    public string? ReminderName { get; init; }

    public DateTimeOffset StoredAt { get; init; }

    public DateTimeOffset? DueAt { get; init; }

    public int Attempt { get; init; } = 1;

    public string? LastError { get; init; }

    /// <summary>Called only if its handler sends an id.</summary>
    public Func<IdHold>? MakeHold { get; init; }

    /// <inheritdoc cref="IRetriedWork.Hold"/>
    public IdHold? Hold => IsPending ? MakeHold?.Invoke() : null;

    /// <inheritdoc cref="IRetriedWork.SentIds"/>
    public SentIds? SentIds => IsPending && MakeHold is not null ? LazyInitializer.EnsureInitialized(ref field) : null;

    /// <summary>The instance that may acknowledge it.</summary>
    public IJob? Owner { get; set; }

    public CancellationToken CancellationToken { get; set; }

    /// <summary>Called on any thread when the job's code gets it for the first time.</summary>
    public Action? OnBegun { get; set; }

    /// <summary>Called on any thread when a handler has returned without acknowledging it.</summary>
    public Action? OnLeftOpen { get; set; }

    /// <summary>Called on any thread when the actor has no handler for it.</summary>
    public Action? OnUnhandled { get; set; }

    /// <summary>Called on any thread when the actor has no handler for the failure of a task that it has piped.
    /// </summary>
    public Action<Exception>? OnTaskFailed { get; set; }

    /// <summary>Called on any thread when it is withdrawn on its way out of a stash.</summary>
    public Action? OnRecalled { get; set; }

    /// <summary>Whether other code has cancelled or replaced the reminder during this delivery.</summary>
    public bool IsSuperseded { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>Whether it is neither acknowledged nor withdrawn.</summary>
    public bool IsPending => Current is State.Offered or State.Begun;

    /// <summary>Whether the job's code has got it, and has not acknowledged it.</summary>
    public bool IsOpen => Current is State.Begun;

    public bool IsWithdrawn => Current is State.Withdrawn;

    /// <summary>How often a handler was entered for it; more than once if the actor has stashed it.</summary>
    public int Handlers => Volatile.Read(ref _handlers);

    /// <summary>Why the attempt has failed; null if it was only interrupted. Set when it is withdrawn.</summary>
    public string? Failure { get; set; }

    /// <summary>Whether the job's code has declared that failure permanent.</summary>
    public bool IsFailurePermanent { get; set; }

    /// <summary>Whether its own handler, save or timeout ends the instance, and not the job's other work.</summary>
    public bool IsAtFault { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    private State Current => Interlocked.CompareExchange(ref _state, State.Offered, State.Offered);

    /// <exception cref="ArgumentException">The library has not made it.</exception>
    public static DeliveryTicket Of(IDelivery delivery) => (delivery as ITicketed)?.Ticket
        ?? throw new ArgumentException("It is not a delivery that a job has received.", nameof(delivery));

    /// <returns>False if it was withdrawn, and the handler must not be called.</returns>
    public bool TryEnterHandler()
    {
        Interlocked.Increment(ref _handlers);
        if (TryChange(State.Offered, State.Begun))
        {
            OnBegun?.Invoke();
        }
        else if (_isRecalled && TryChange(State.Begun, State.Withdrawn))
        {
            OnRecalled?.Invoke();
        }

        return !IsWithdrawn;
    }

    public void OnHandlerLeft()
    {
        if (IsOpen)
        {
            OnLeftOpen?.Invoke();
        }
    }

    public bool TryAcknowledge() => TryChange(State.Begun, State.Acknowledged);

    /// <summary>Ends the attempt if the job's code has not got it yet. A stashed one ends when it is unstashed.
    /// </summary>
    public bool TryRecall()
    {
        _isRecalled = true;
        return TryChange(State.Offered, State.Withdrawn);
    }

    /// <summary>Ends the attempt, unless it is acknowledged.</summary>
    /// <returns>Whether the job's code had got it.</returns>
    public bool Withdraw() => !TryRecall() && TryChange(State.Begun, State.Withdrawn);

    /// <summary>The save that had acknowledged it was not written, and never will be.</summary>
    public void RevokeAcknowledgement() => TryChange(State.Acknowledged, State.Begun);

    private bool TryChange(State from, State to) => Interlocked.CompareExchange(ref _state, to, from) == from;
}

/// <summary>A delivery of any type.</summary>
internal interface ITicketed
{
    DeliveryTicket Ticket { get; }
}

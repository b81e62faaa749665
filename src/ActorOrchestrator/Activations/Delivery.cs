using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator;

/// <summary>One attempt to deliver a durable command or a reminder. It is repeated until a save acknowledges it.
/// </summary>
public interface IDelivery
{
    /// <summary>The command, or the message of the reminder.</summary>
    object Message { get; }

    /// <summary>The id that the sender gave, or a generated one. It is the same in every attempt, so together with the
    /// job's id it can serve as an idempotency key outside etcd.</summary>
    string Id { get; }

    /// <summary>The name of the reminder; null for a command.</summary>
    string? ReminderName { get; }

    /// <summary>When it was stored, by the sender's clock.</summary>
    DateTimeOffset StoredAt { get; }

    /// <summary>The time for which the reminder was set; null for a command.</summary>
    DateTimeOffset? DueAt { get; }

    /// <summary>Starts at 1, and grows with each failure. An attempt that a crash or a move has interrupted is repeated
    /// with the same number.</summary>
    int Attempt { get; }

    /// <summary>Why the previous attempt has failed; null in the first one.</summary>
    string? LastError { get; }

    /// <summary>Fires when the handler should give up: after <see cref="JobOptions.DeliveryTimeout"/>, when an operator
    /// discards the command, when a stopping job has used half of its <see cref="JobOptions.StopTimeout"/>, and with
    /// <see cref="IJob.Lost"/>. Pass it to everything that the handler waits for.</summary>
    CancellationToken CancellationToken { get; }
}

/// <summary>A durable command or a reminder, as the actor of a job receives it.</summary>
/// <typeparam name="T">The type that was registered with <c>AddMessage</c>.</typeparam>
/// <example><code>
/// ReceiveAsync&lt;Delivery&lt;Import&gt;&gt;(d => job.SaveAsync(imported += d.Message.Rows, acknowledge: d));
/// </code></example>
public sealed class Delivery<T> : IDelivery, ITicketed, IInnerMessage
{
    private readonly DeliveryTicket _ticket;

    internal Delivery(T message, DeliveryTicket ticket) => (Message, _ticket) = (message, ticket);

    /// <inheritdoc cref="IDelivery.Message"/>
    public T Message { get; }

    /// <inheritdoc/>
    public string Id => _ticket.Id;

    /// <inheritdoc/>
    public string? ReminderName => _ticket.ReminderName;

    /// <inheritdoc/>
    public DateTimeOffset StoredAt => _ticket.StoredAt;

    /// <inheritdoc/>
    public DateTimeOffset? DueAt => _ticket.DueAt;

    /// <inheritdoc/>
    public int Attempt => _ticket.Attempt;

    /// <inheritdoc/>
    public string? LastError => _ticket.LastError;

    /// <inheritdoc/>
    public CancellationToken CancellationToken => _ticket.CancellationToken;

    object IDelivery.Message => Message!;

    DeliveryTicket ITicketed.Ticket => _ticket;

    /// <summary>The type, the id and the attempt, without the content.</summary>
    public override string ToString() => $"Delivery<{TypeNames.Of(typeof(T))}> {Id}, attempt {Attempt}";
}

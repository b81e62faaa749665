namespace ActorOrchestrator;

/// <summary>Thrown by a handler or a scheduled run to say that a retry cannot succeed. The durable command or reminder
/// becomes a dead letter at once, and the run is recorded as failed.</summary>
/// <param name="message">Stored as the error.</param>
/// <param name="innerException">The cause, if there is one.</param>
public class PermanentFailureException(string message, Exception? innerException = null)
    : Exception(message, innerException);

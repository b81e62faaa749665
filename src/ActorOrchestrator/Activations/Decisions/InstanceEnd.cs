using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Activations;

/// <summary>What the end of an instance's code means: a stop, a finished job, or a failure.</summary>
/// <param name="Thrown">What the code threw; null if it has returned or stopped.</param>
internal sealed record InstanceEnd(JobKind Kind, Exception? Thrown)
{
    /// <summary>Whether it had the job until its end.</summary>
    public required bool WasHeld { get; init; }

    public required bool WasAskedToStop { get; init; }

    public required bool HasCalledFinish { get; init; }

    public required bool HasReadStopping { get; init; }

    /// <summary>Why the library has ended it; null if it has not.</summary>
    public required Exception? AbortedBy { get; init; }

    public bool IsFinishedByReturn => !Kind.IsActor && Thrown is null && WasHeld && !HasCalledFinish && ReturnFinishes;

    public bool IsFinished => AbortedBy is null && (HasCalledFinish || IsFinishedByReturn);

    /// <summary>Whether a method has failed, or an actor has stopped without an exception. That cannot be told from a
    /// failure of a delivery's handler.</summary>
    public bool IsOfUnknownOrigin => AbortedBy is null && (!Kind.IsActor || Thrown is null);

    private bool EndsUnasked => WasHeld && !WasAskedToStop && !HasCalledFinish;

    private bool ReturnFinishes => Kind.Options.Lifetime switch
    {
        JobLifetime.Once => true,
        JobLifetime.Continuous => false,

        // A method that has never looked at Stopping cannot have returned because of it.
        _ => EndsUnasked || !HasReadStopping,
    };

    /// <returns>Null if the instance has ended well.</returns>
    public Exception? FindFault()
    {
        if (AbortedBy is not null)
        {
            return AbortedBy;
        }

        if (!EndsUnasked)
        {
            // Code that is asked to end may do so by the exception of a token.
            return Thrown is OperationCanceledException ? null : Thrown;
        }

        if (Thrown is null && Kind.Options.Lifetime is JobLifetime.Continuous)
        {
            return new InvalidOperationException(
                "The continuous job has returned without being asked to stop. If it is done, call job.Finish().");
        }

        if (Thrown is null && Kind.IsActor)
        {
            return new InvalidOperationException(
                "The actor has stopped without being asked. If Akka has stopped it, the log says why."
                + " If the job is done, call job.Finish().");
        }

        return Thrown;
    }

    /// <param name="ofSupervisor">What the supervisor of an actor has decided.</param>
    /// <param name="hasDeliveryFailed">Whether the fault counts against a delivery.</param>
    /// <returns>What follows a fault; null if the instance was to end anyway.</returns>
    public FailureResponse? ChooseResponse(FailureResponse ofSupervisor, bool hasDeliveryFailed)
    {
        if (AbortedBy is null && (!EndsUnasked || IsFinished))
        {
            return null;
        }

        if (AbortedBy is not null || !Kind.IsActor)
        {
            // A delivery has its own backoff, and the job's other work need not wait for it.
            return hasDeliveryFailed ? FailureResponse.RestartAtOnce : FailureResponse.RestartWithBackoff;
        }

        return ofSupervisor;
    }
}

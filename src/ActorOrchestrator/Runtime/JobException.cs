namespace ActorOrchestrator;

/// <summary>A job could not be read or changed, or a message has no reply.</summary>
public sealed class JobException : Exception
{
    internal const string NotFoundCode = "AO-JOB-0301";
    internal const string NoReplyCode = "AO-JOB-0322";

    internal JobException(string code, string reason, bool isOutcomeUnknown = false, Exception? cause = null)
        : base($"{code}  {reason}", cause) => (Code, IsOutcomeUnknown) = (code, isOutcomeUnknown);

    /// <summary>Such as AO-JOB-0301.</summary>
    public string Code { get; }

    /// <summary>Whether the change may have been made, or the message delivered. If false, either it was not and
    /// never will be, so it is safe to try again, or the actor has replied with a <c>Status.Failure</c>.</summary>
    public bool IsOutcomeUnknown { get; }

    /// <summary>The full name of the exception type that the actor threw, or replied with in a <c>Status.Failure</c>.
    /// Null for all other errors.</summary>
    public string? ExceptionType { get; internal init; }
}

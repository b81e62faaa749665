namespace ActorOrchestrator;

/// <summary>A job could not be read or changed, or a message has no reply.</summary>
public sealed class JobException : Exception
{
    internal JobException(string code, string reason, bool isOutcomeUnknown = false, Exception? cause = null)
        : base($"{code}  {reason}", cause) => (Code, IsOutcomeUnknown) = (code, isOutcomeUnknown);

    /// <summary>Such as AO-JOB-0301.</summary>
    public string Code { get; }

    /// <summary>Whether the change may have been made, or the message delivered. If false, it was not and never will
    /// be, so it is safe to try again.</summary>
    public bool IsOutcomeUnknown { get; }
}

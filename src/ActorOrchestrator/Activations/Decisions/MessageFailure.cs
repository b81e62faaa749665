namespace ActorOrchestrator.Activations;

/// <summary>Why an accepted message has no regular reply. It travels to the sender in place of one.</summary>
/// <param name="Outcome">One of the constants. It is null in replies of release 0.3.0, and for a reply that cannot be
/// encoded.</param>
/// <param name="Text">For people.</param>
/// <param name="ExceptionType">The full name of the actor's exception, if there is one.</param>
internal sealed record MessageFailure(string? Outcome, string Text, string? ExceptionType = null)
{
    /// <summary>The handler threw an exception, so it may have done part of its work.</summary>
    public const string Threw = "threw";

    /// <summary>The actor replied with a <c>Status.Failure</c>.</summary>
    public const string Rejected = "rejected";

    /// <summary>No handler was called, and none will be.</summary>
    public const string Undelivered = "undelivered";

    public static MessageFailure Of(string outcome, Exception fault) =>
        new(outcome, ErrorText.Of(fault), fault.GetType().FullName);

    public JobException ToException()
    {
        (string code, string text, bool isUnknown) = Outcome switch
        {
            Undelivered => ("AO-JOB-0321", Text, false),
            Rejected => ("AO-JOB-0323", $"The actor replied with a failure: {Text}", false),
            Threw => ("AO-JOB-0322", $"The actor threw an exception while it handled the message: {Text}", true),
            _ => ("AO-JOB-0323", $"The actor received the message and failed: {Text}", true),
        };
        return new JobException(code, text, isUnknown) { ExceptionType = ExceptionType };
    }
}

using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator;

/// <summary>A job or an entity could not be read or changed, or a message has no reply.</summary>
/// <example><code>
/// catch (JobException refusal) when (refusal.Code is JobException.InboxFullCode)
/// </code></example>
public sealed class JobException : Exception
{
    /// <summary>There is no such job, kind or process.</summary>
    public const string NotFoundCode = "AO-JOB-0301";

    /// <summary>An id, a value, a state or a message exceeds its limit. A retry fails again.</summary>
    public const string LimitExceededCode = "AO-JOB-0302";

    /// <summary>What is stored does not fit the types of this program.</summary>
    public const string UnreadableCode = "AO-JOB-0303";

    /// <summary>etcd has failed the request. See <see cref="IsOutcomeUnknown"/> before you repeat it.</summary>
    public const string StoreFailedCode = "AO-JOB-0305";

    /// <summary>This instance no longer owns its job, and must stop.</summary>
    public const string JobLostCode = "AO-JOB-0310";

    /// <summary>The type of a message or a reply is not registered, or cannot be encoded or decoded.</summary>
    public const string MessageTypeCode = "AO-JOB-0320";

    /// <summary>A message was not delivered, and never will be. For an entity, a different command has its id, or the
    /// call would close a cycle.</summary>
    public const string NotDeliveredCode = "AO-JOB-0321";

    /// <summary>A message may have been handled, but has no reply. Repeat a call to an entity with the same id.
    /// </summary>
    public const string NoReplyCode = "AO-JOB-0322";

    /// <summary>The handler has thrown, or the actor has replied with a failure or another type. See
    /// <see cref="ExceptionType"/>.</summary>
    public const string HandlerFailedCode = "AO-JOB-0323";

    /// <summary>A call with this id was applied before, and its reply has expired. Do not repeat it with a new id.
    /// </summary>
    public const string AlreadyAppliedCode = "AO-JOB-0324";

    /// <summary>The deadline of a call has passed before its handler began. Nothing has changed.</summary>
    public const string DeadlinePassedCode = "AO-JOB-0326";

    /// <summary>An inbox or the store has no room for a command or a reminder. A later attempt may succeed.</summary>
    public const string InboxFullCode = "AO-JOB-0330";

    /// <summary>This process has no memory for the ids of a partition.</summary>
    internal const string DeclinedCode = "AO-JOB-0351";

    internal JobException(string code, string reason, bool isOutcomeUnknown = false, Exception? cause = null)
        : base($"{code}  {reason}", cause) => (Code, IsOutcomeUnknown) = (code, isOutcomeUnknown);

    /// <summary>Such as AO-JOB-0301. The constants of this class name the common ones.</summary>
    public string Code { get; }

    /// <summary>Whether the change may have been made, or the message delivered. If false, either it was not and
    /// never will be, so it is safe to try again, or the actor has replied with a <c>Status.Failure</c>.</summary>
    public bool IsOutcomeUnknown { get; }

    /// <summary>The full name of the exception type that the actor threw, or replied with in a <c>Status.Failure</c>.
    /// Null for all other errors.</summary>
    public string? ExceptionType { get; internal init; }

    /// <summary>The text for a log. Unlike <see cref="Exception.Message"/>, it has escapes in place of the control and
    /// format characters of ids and of a handler's error.</summary>
    public override string ToString() => EscapedException.EscapeText(this, base.ToString());

    /// <param name="why">A sentence.</param>
    internal JobException WithUnknownOutcome(string why) =>
        new(Code, $"{Message[Code.Length..].Trim()} {why}", isOutcomeUnknown: true, this);
}

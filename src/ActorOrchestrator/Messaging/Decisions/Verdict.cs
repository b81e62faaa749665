namespace ActorOrchestrator.Messaging;

/// <summary>A session's answer to one message of a <see cref="MessageBatch"/>. The characters are stored.</summary>
internal static class Verdict
{
    /// <summary>The receiver has taken the message.</summary>
    public const char Taken = 'D';

    /// <summary>The receiver does not run there, or is ending.</summary>
    public const char NotHere = 'N';

    /// <summary>The receiver's mailbox is full.</summary>
    public const char Full = 'F';

    /// <summary>The type is not registered there, or the message cannot be decoded.</summary>
    public const char Unreadable = 'T';

    /// <summary>The job is a method.</summary>
    public const char NoActor = 'M';
}

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Replaces, in a log event, an exception whose text is not safe to show. It is never thrown.</summary>
/// <remarks>Log providers print an exception themselves, and its message cannot be changed.</remarks>
internal sealed class EscapedException : Exception
{
    private EscapedException(Exception original)
        : base(UserText.Escape($"{original.Message}"), Of(original.InnerException)) => Original = original;

    public override string? StackTrace => Original.StackTrace;

    // Not public, because some log providers print every public property of an exception.
    internal Exception Original { get; }

    /// <returns>The exception itself if its text is safe, so that a log provider sees its type.</returns>
    public static Exception? Of(Exception? exception)
    {
        if (exception is null or EscapedException)
        {
            return exception;
        }

        string text = exception.ToString();
        bool isSafe = !UnsafeMessagesOf(exception).Any()
            && UserText.EscapeLines(text, Environment.NewLine).Equals(text, StringComparison.Ordinal);
        return isSafe ? exception : new EscapedException(exception);
    }

    public static Exception? Unwrap(Exception? exception) => (exception as EscapedException)?.Original ?? exception;

    /// <summary>Escapes the line breaks of all messages, and keeps those of the stack traces.</summary>
    /// <param name="exception">With its inner exceptions.</param>
    /// <param name="text">What its <see cref="Exception.ToString"/> returns.</param>
    public static string EscapeText(Exception exception, string text)
    {
        // An outer message often quotes an inner one, and would not be found after that part was replaced.
        foreach (string message in UnsafeMessagesOf(exception).OrderByDescending(message => message.Length))
        {
            text = text.Replace(message, UserText.Escape(message), StringComparison.Ordinal);
        }

        return UserText.EscapeLines(text, Environment.NewLine);
    }

    public override string ToString() => EscapeText(Original, Original.ToString());

    private static IEnumerable<string> UnsafeMessagesOf(Exception exception)
    {
        Exception?[] inner =
            exception is AggregateException all ? [.. all.InnerExceptions] : [exception.InnerException];
        IEnumerable<string> ofInner = inner.OfType<Exception>().SelectMany(UnsafeMessagesOf);
        string message = $"{exception.Message}";
        return UserText.Escape(message).Equals(message, StringComparison.Ordinal) ? ofInner : ofInner.Prepend(message);
    }
}

namespace ActorOrchestrator.Activations;

/// <summary>The text of an exception for a caller, an inbox or a status, none of which has the exception. Pure.
/// </summary>
/// <remarks>Libraries such as EF Core say only "see the inner exception". So the text ends with the innermost cause,
/// and keeps it when it is shortened.</remarks>
internal static class ErrorText
{
    private const string CausedBy = " Caused by ";

    public static string Of(Exception fault) => $"{fault.GetType().Name}: {MessageOf(fault)}";

    /// <summary>Without the type of the outer exception.</summary>
    public static string MessageOf(Exception fault)
    {
        Exception cause = fault;
        while (cause.InnerException is { } inner)
        {
            cause = inner;
        }

        return fault.Message.Contains(cause.Message, StringComparison.Ordinal)
            ? fault.Message
            : $"{fault.Message}{CausedBy}{cause.GetType().Name}: {cause.Message}";
    }

    /// <summary>The cause gets at least half of the length.</summary>
    public static string Shorten(string text, int length)
    {
        int causeAt = text.LastIndexOf(CausedBy, StringComparison.Ordinal);
        if (text.Length <= length || causeAt < 0)
        {
            return ExceptionChain.Truncate(text, length);
        }

        string cause = ExceptionChain.Truncate(text[causeAt..], Math.Max(length / 2, length - causeAt));
        return ExceptionChain.Truncate(text[..causeAt], length - cause.Length) + cause;
    }
}

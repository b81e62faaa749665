using System.ComponentModel;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Activations;

/// <summary>An exception and its inner exceptions, within limits that suit etcd. Pure.</summary>
/// <param name="Error">The <see cref="JobReport.Error"/> that it explains.</param>
/// <param name="Exceptions">The outermost first.</param>
internal sealed record ExceptionChain(string Error, ExceptionDetail[] Exceptions)
{
    private const int MaxExceptions = 5;
    private const int MaxMessageLength = 1_000;
    private const int MaxStackTraceLength = 4_000;

    public static ExceptionChain Of(string error, Exception fault)
    {
        List<Exception> chain = [.. Flatten(fault).Take(MaxExceptions + 1)];
        if (chain.Count > MaxExceptions)
        {
            // The root cause matters more than the wrappers between.
            Exception root = fault.GetBaseException();
            bool hasRoot = chain.Take(MaxExceptions).Contains(root);
            chain = hasRoot ? chain[..MaxExceptions] : [.. chain[..(MaxExceptions - 1)], root];
        }

        return new ExceptionChain(error, [.. chain.Select(DetailOf)]);
    }

    /// <summary>The chain as one text of about this length. Each exception gets an equal share, so that the root cause
    /// keeps its first frames.</summary>
    public static string TextOf(Exception fault, int length)
    {
        ExceptionDetail[] chain = Of(error: "", fault).Exceptions;
        int share = length / chain.Length;
        IEnumerable<string> texts = chain.Select(one =>
            Truncate($"{Truncate($"{one.Type}: {one.Message}", share / 2)}\n{one.StackTrace}".TrimEnd(), share));
        return string.Join("\nInner exception: ", texts);
    }

    /// <summary>Never splits a surrogate pair.</summary>
    public static string Truncate(string text, int length)
    {
        if (text.Length <= length)
        {
            return text;
        }

        int end = char.IsHighSurrogate(text[length - 2]) ? length - 2 : length - 1;
        return $"{text[..end]}…";
    }

    private static ExceptionDetail DetailOf(Exception fault) => new(
        Truncate($"{fault.GetType()}", MaxMessageLength), Truncate($"{fault.Message}", MaxMessageLength),
        Truncate(fault.StackTrace ?? "", MaxStackTraceLength));

    private static IEnumerable<Exception> Flatten(Exception fault)
    {
        yield return fault;
        Exception?[] inner = fault is AggregateException all ? [.. all.InnerExceptions] : [fault.InnerException];
        foreach (Exception cause in inner.OfType<Exception>().SelectMany(Flatten))
        {
            yield return cause;
        }
    }
}

/// <summary>One exception of a failure.</summary>
internal sealed record ExceptionDetail(
    string Type,
    [Description("Up to 1,000 characters.")] string Message,
    [Description("Up to 4,000 characters; empty if the exception was never thrown.")] string StackTrace);

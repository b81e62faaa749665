namespace ActorOrchestrator.Cli.Output;

/// <summary>A value in a report that has escapes of its own, such as JSON or the text of an alert. Their backslashes
/// are not escaped again.</summary>
internal sealed record EscapedText(string Text)
{
    /// <summary>Null and the empty text stay what they are, because tables have their own marks for them.</summary>
    public static object? Of(string? text) => string.IsNullOrEmpty(text) ? text : new EscapedText(text);
}

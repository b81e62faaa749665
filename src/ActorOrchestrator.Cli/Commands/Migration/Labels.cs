namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Labels of workers as they are typed: <c>zone=a</c>.</summary>
internal static class Labels
{
    /// <summary>Each as a text.</summary>
    public static ImmutableArray<string> TextOf(IEnumerable<KeyValuePair<string, string>> labels) =>
        [.. labels.Select(label => $"{label.Key}={label.Value}")];

    /// <summary>Reads one.</summary>
    /// <exception cref="CliException">It is none.</exception>
    public static KeyValuePair<string, string> Parse(string text) =>
        text.Split('=', 2) is [{ Length: > 0 } name, var value]
            ? KeyValuePair.Create(name, value)
            : throw CliException.Usage(
                "AO-CLI-9003", $"'{text}' is not a label.", "Use the form name=value, such as zone=a.");
}

using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>The names of topics. Pure.</summary>
internal static class TopicName
{
    private const int MostCharacters = 249;
    private const string Default = "{feed}.{schema}.{table}";

    /// <summary>Kafka's topic for the rows of a table.</summary>
    public static string Of(FeedSpec spec, QualifiedName table)
    {
        string Part(string name) => spec.TopicNames is TopicNames.Escaped ? Escaped(name) : Allowed(name);
        return spec.Format is MessageFormat.Outbox
            ? "outbox.event.{aggregatetype}"
            : Allowed(Fill(spec.RuleOf(table).Topic ?? Default, spec.Name, Part(table.Schema), Part(table.Table)));
    }

    /// <summary>What a table's topic is made of, before any character is replaced. Tables for which it is the same
    /// share their topic on purpose.</summary>
    /// <returns>Null if a rule spells the topic out, and so may join it with any other.</returns>
    public static (string Template, string? Schema, string? Table)? SourceOf(FeedSpec spec, QualifiedName table)
    {
        string template = spec.RuleOf(table).Topic ?? Default;
        string? If(string mark, string name) => template.Contains(mark, StringComparison.Ordinal) ? name : null;
        return (If("{schema}", table.Schema), If("{table}", table.Table)) is not (null, null) and var (schema, name)
            ? (template, schema, name)
            : null;
    }

    public static bool IsTemplate(string text) => Fill(text, "f", "s", "t") is not ("." or "..") and var filled
        && Allowed(filled).Equals(filled, StringComparison.Ordinal);

    /// <summary>Only what Kafka allows in a name.</summary>
    public static string Allowed(string name) => string.Concat(
        name.Take(MostCharacters).Select(one => char.IsAsciiLetterOrDigit(one) || one is '.' or '-' ? one : '_'));

    private static string Escaped(string name) => string.Concat(name.Select(one =>
        char.IsAsciiLetterOrDigit(one) || one is '_' or '-' ? $"{one}" : $"_u{(int)one:x4}"));

    private static string Fill(string template, string feed, string schema, string table) => template
        .Replace("{feed}", feed, StringComparison.Ordinal).Replace("{schema}", schema, StringComparison.Ordinal)
        .Replace("{table}", table, StringComparison.Ordinal);
}

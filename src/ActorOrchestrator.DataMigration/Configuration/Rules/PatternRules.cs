using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Patterns that can be read.</summary>
internal static class PatternRules
{
    public static void Check(string path, string pattern, Findings findings)
    {
        if (WhyNot(pattern) is { } problem)
        {
            findings.Add(
                path, "AO-CFG-4115", problem,
                "Write * for any characters, ? for one, [a-z] for one of a set, or ~ and a regular expression such as "
                + "~^shard_[0-9]+$.");
        }
    }

    /// <summary>Null for a good one.</summary>
    public static string? WhyNot(string pattern) => WhyNot(pattern, () => new NamePattern(pattern));

    /// <summary>The same for what reads it in another way.</summary>
    public static string? WhyNot(string pattern, Func<object> read)
    {
        if (pattern.Length > Limits.PatternLength)
        {
            return $"has {pattern.Length} characters. The limit is {Limits.PatternLength}.";
        }

        try
        {
            _ = read();
            return null;
        }
        catch (NotSupportedException)
        {
            return $"is \"{pattern}\", which uses a lookaround or a backreference; these can take too long.";
        }
        catch (Exception fault) when (fault is ArgumentException or FormatException)
        {
            return $"is \"{pattern}\", which is not a valid pattern: {fault.Message.TrimEnd('.')}.";
        }
    }
}

using System.Text.RegularExpressions;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Tells which headers of a web hook may be stored as they are written. Receivers give their credentials any
/// name, so the value counts too. A label stays accepted under any other name, as files have always had them. Pure.
/// </summary>
internal static partial class HookHeaders
{
    private static readonly ImmutableArray<string> SecretParts =
        ["auth", "key", "token", "secret", "pass", "pwd", "sig", "cred", "session", "cookie", "jwt", "bearer", "hmac"];

    /// <summary>Last words of names that describe the request or its sender.</summary>
    private static readonly ImmutableHashSet<string> HarmlessEndings = ImmutableHashSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "accept", "charset", "encoding", "language", "agent", "host", "origin", "from", "prefer", "control", "pragma",
        "connection", "type", "format", "version", "source", "sender", "tenant", "team", "env", "environment", "stage",
        "region", "cluster", "app", "application", "service", "feed", "topic", "event", "name", "priority");

    /// <summary>Eight letters and digits mixed, or more of either than a word or a date has.</summary>
    [GeneratedRegex(
        "(?=[A-Za-z0-9]{8})[A-Za-z]*[0-9]+[A-Za-z]|[A-Za-z0-9]{16}|[0-9]{9}", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Generated { get; }

    public static bool IsHarmless(string name, string value)
    {
        if (SecretParts.Any(part => name.Contains(part, StringComparison.OrdinalIgnoreCase)))
        {
            return false;
        }

        return HarmlessEndings.Contains(name.Split('-', '_')[^1]) || !Generated.IsMatch(value);
    }
}

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Tells which headers of a web hook may be stored as they are written. Receivers give their credentials any
/// name, so a header counts as a secret unless it is known to be harmless. Pure.</summary>
internal static class HookHeaders
{
    /// <summary>A word or a number this short is a label, not a generated credential.</summary>
    private const int MaxLabelLetters = 10;
    private const int MaxLabelDigits = 4;

    private static readonly ImmutableArray<string> SecretParts =
        ["auth", "key", "token", "secret", "pass", "pwd", "sig", "cred", "session", "cookie", "jwt", "bearer", "hmac"];

    /// <summary>Last words of names that describe the request or its sender.</summary>
    private static readonly ImmutableHashSet<string> HarmlessEndings = ImmutableHashSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "accept", "charset", "encoding", "language", "agent", "host", "origin", "from", "prefer", "control", "pragma",
        "connection", "type", "format", "version", "source", "sender", "tenant", "team", "env", "environment", "stage",
        "region", "cluster", "app", "application", "service", "feed", "topic", "event", "name", "priority");

    public static bool IsHarmless(string name, string value)
    {
        if (SecretParts.Any(part => name.Contains(part, StringComparison.OrdinalIgnoreCase)))
        {
            return false;
        }

        return HarmlessEndings.Contains(name.Split('-', '_')[^1])
            || (value.Length <= MaxLabelLetters && value.All(char.IsAsciiLetterLower))
            || (value.Length <= MaxLabelDigits && value.All(char.IsAsciiDigit));
    }
}

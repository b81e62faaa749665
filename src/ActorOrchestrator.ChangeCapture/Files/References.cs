using System.Text.RegularExpressions;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary><c>${env:NAME}</c> and <c>${file:PATH}</c>: how a feed names secrets without storing them.</summary>
internal static partial class References
{
    [GeneratedRegex(@"\$\{(?<kind>env|file):(?<name>[^}]+)\}", RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex Reference { get; }

    public static bool AreIn(string text) => Reference.IsMatch(text);

    /// <summary>Whether it has something like <c>${NAME}</c>, which would be taken literally.</summary>
    public static bool AreMisspelledIn(string text) =>
        Reference.Replace(text, "").Contains("${", StringComparison.Ordinal);

    /// <summary>Makes paths absolute: a capture runs in another folder.</summary>
    public static string Anchor(string text, string folder) => Reference.Replace(text, found =>
        found.Groups["kind"].Value is "file"
            ? $"${{file:{Path.GetFullPath(found.Groups["name"].Value, folder)}}}"
            : found.Value);

    /// <exception cref="FormatException">A variable or file is not there, or is empty.</exception>
    public static string Resolve(string text, Func<string, string?> variable) => Reference.Replace(text, found =>
    {
        string name = found.Groups["name"].Value;
        return (found.Groups["kind"].Value is "file" ? Read(name) : variable(name)) is { Length: > 0 } value
            ? value
            : throw new FormatException($"{name} is not set, or is empty. Set it where the feed runs.");
    });

    private static string Read(string path)
    {
        try
        {
            using var file = new StreamReader(path);
            char[] text = new char[Limits.FileBytes];
            return file.ReadBlock(text) is var length && length < text.Length
                ? new string(text, 0, length).TrimEnd('\r', '\n')
                : throw new FormatException($"{path} is too large for a secret.");
        }
        catch (Exception missing) when (missing is IOException or UnauthorizedAccessException)
        {
            throw new FormatException(missing.Message, missing);
        }
    }
}

using System.Text;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.MySql.Files;

/// <summary>How files name a secret without holding it: <c>password: ${env:NAME}</c> and <c>${file:PATH}</c>, or
/// <c>password-env: NAME</c> and <c>password-file: PATH</c>, which mean the same.</summary>
/// <remarks>The products differ in who resolves them: a task's command does, and a feed's capture.</remarks>
internal static partial class SecretReferences
{
    public const string HowToWrite = "Write a reference as ${env:NAME} or ${file:PATH}.";

    [GeneratedRegex(@"\$\{(?<kind>env|file):(?<name>[^}]+)\}", RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex Reference { get; }

    [GeneratedRegex(@"^\$\{[A-Za-z_][A-Za-z0-9_]*\}$", RegexOptions.None, 1_000)]
    private static partial Regex ShellVariable { get; }

    public static bool AreIn(string text) => Reference.IsMatch(text);

    /// <summary>Whether it has something like <c>${NAME}</c>, which would be taken literally.</summary>
    public static bool AreMisspelledIn(string text) =>
        Reference.Replace(text, "").Contains("${", StringComparison.Ordinal);

    /// <summary>Whether it is <c>${NAME}</c> and nothing else. A literal password may well contain <c>${</c>.</summary>
    public static bool IsShellVariable(string text) => ShellVariable.IsMatch(text);

    /// <summary>Finds the one of a secret's three fields that a file uses.</summary>
    /// <param name="name">Such as <c>password</c>.</param>
    /// <param name="textOf">The value of a field; empty if it is missing.</param>
    /// <returns>Null if it uses more than one.</returns>
    public static SecretField? Find(string name, Func<string, string> textOf)
    {
        SecretField[] all =
        [
            new(name, SecretKind.Text, textOf(name)),
            new($"{name}-env", SecretKind.Variable, textOf($"{name}-env")),
            new($"{name}-file", SecretKind.File, textOf($"{name}-file")),
        ];
        return Array.FindAll(all, one => one.Value is not "") switch
        {
            [] => all[0],
            [var only] => only,
            _ => null,
        };
    }

    /// <summary>Makes paths absolute, for a process that runs in another folder.</summary>
    public static string Anchor(string text, string folder) => Reference.Replace(text, found =>
        found.Groups["kind"].Value is "file"
            ? $"${{file:{Path.GetFullPath(found.Groups["name"].Value, folder)}}}"
            : found.Value);

    /// <param name="text">With any number of references.</param>
    /// <param name="valueOf">Reads the variable or the file of a name.</param>
    public static string Resolve(string text, Func<SecretKind, string, string> valueOf) => Reference.Replace(
        text,
        found => valueOf(
            found.Groups["kind"].Value is "file" ? SecretKind.File : SecretKind.Variable, found.Groups["name"].Value));

    /// <summary>Reads a password, a key or certificates, without the line breaks at the end.</summary>
    /// <exception cref="IOException">It is missing, forbidden or too large.</exception>
    public static string ReadFile(string path, string folder, int maxCharacters)
    {
        try
        {
            using var reader = new StreamReader(Path.GetFullPath(path, Path.GetFullPath(folder)), FileText.Strict);
            char[] text = new char[maxCharacters + 1];
            int length = reader.ReadBlock(text);
            if (length > maxCharacters)
            {
                throw new IOException($"{path} has more than {maxCharacters} characters.");
            }

            return new string(text, 0, length).TrimEnd('\r', '\n');
        }
        catch (DecoderFallbackException)
        {
#pragma warning disable MA0054 // The cause quotes bytes of the secret.
            throw new IOException($"{path} {FileText.Problem} {FileText.Fix}");
#pragma warning restore MA0054
        }
        catch (Exception failure) when (failure is UnauthorizedAccessException or ArgumentException)
        {
            throw new IOException(failure.Message, failure);
        }
    }
}

internal enum SecretKind
{
    /// <summary>The value itself, which may hold references.</summary>
    Text,
    Variable,
    File,
}

/// <summary>The field by which a file gives a secret. A class, so that its value is never printed.</summary>
internal sealed class SecretField(string name, SecretKind kind, string value)
{
    public string Name => name;

    public SecretKind Kind => kind;

    public string Value => value;
}

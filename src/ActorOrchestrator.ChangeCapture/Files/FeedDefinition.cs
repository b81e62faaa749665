using System.Text;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>
/// The validated definition of a feed: one source, a filter, one sink. It holds no secrets, only references to them.
/// </summary>
public sealed class FeedDefinition
{
    private FeedDefinition(string name, string json) => (Name, Json) = (name, json);

    /// <summary>The feed's name, unique in its cluster.</summary>
    public string Name { get; }

    /// <summary>As it is stored.</summary>
    internal string Json { get; }

    /// <summary>Reads a YAML file of up to 256 KiB. Paths in it are relative to its folder.</summary>
    /// <exception cref="FeedException">AO-CAP-8100, with all errors and their lines.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static FeedDefinition Load(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        using var file = new StreamReader(path, new UTF8Encoding(false, throwOnInvalidBytes: true));
        char[] text = new char[Limits.FileBytes + 1];
        try
        {
            return Parse(
                new string(text, 0, file.ReadBlock(text)), path, Path.GetDirectoryName(Path.GetFullPath(path)));
        }
        catch (DecoderFallbackException)
        {
            throw FeedReader.Invalid(path, ["The file must be UTF-8."]);
        }
    }

    /// <summary>Reads YAML or JSON. Paths in it are relative to the current folder.</summary>
    /// <exception cref="FeedException">AO-CAP-8100, with all errors and their lines.</exception>
    public static FeedDefinition Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return Parse(text, "The feed", null);
    }

    /// <summary>With its secrets.</summary>
    /// <exception cref="FeedException">AO-CAP-8100: a reference cannot be resolved, or its value is invalid.
    /// </exception>
    internal FeedSpec Resolve(Func<string, string?> variable) =>
        FeedReader.Read(JsonNode.Parse(Json)!.AsObject(), $"The feed {Name}", new Reading { Variable = variable });

    private static FeedDefinition Parse(string text, string subject, string? folder)
    {
        YamlTree tree;
        try
        {
            tree = text.Length > Limits.FileBytes ? throw new FormatException("The file is larger than 256 KiB.")
                : text.Contains('\0') ? throw new FormatException("The file contains NUL characters. Save it as UTF-8.")
                : YamlTree.Parse(text);
        }
        catch (FormatException wrong)
        {
            throw FeedReader.Invalid(subject, [wrong.Message]);
        }

        var reading = new Reading { Lines = tree, Folder = folder ?? Environment.CurrentDirectory };
        return new FeedDefinition(FeedReader.Read(tree.Root, subject, reading).Name, tree.Root.ToJsonString());
    }
}

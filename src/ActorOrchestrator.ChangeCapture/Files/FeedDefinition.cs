using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>
/// The validated definition of a feed: one source, a filter, one sink. It holds no secrets, only references to them.
/// </summary>
public sealed class FeedDefinition
{
    private const string TooLarge = "The file is larger than 256 KiB.";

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
        return Parse(TextAt(path), path, Path.GetDirectoryName(Path.GetFullPath(path)));
    }

    /// <summary>Reads YAML or JSON. Paths in it are relative to the current folder.</summary>
    /// <exception cref="FeedException">AO-CAP-8100, with all errors and their lines.</exception>
    public static FeedDefinition Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return Parse(text, "The feed", Environment.CurrentDirectory);
    }

    /// <summary>A feed whose source is registered with <see cref="ReferencePolicy.WithConnection"/>.</summary>
    /// <param name="feed">The fields of a feed file, without <c>source</c>.</param>
    /// <exception cref="FeedException">AO-CAP-8100, with all errors.</exception>
    internal static FeedDefinition Declare(JsonObject feed)
    {
        JsonObject root = JsonNode.Parse(feed.ToJsonString())!.AsObject();
        root["source"] = new JsonObject { ["type"] = "mysql", ["connection"] = SourceReader.DeclaredConnection };
        FeedSpec spec = FeedReader.Read(root, $"The feed {root["name"]}", new Reading());
        return new FeedDefinition(spec.Name, root.ToJsonString());
    }

    /// <summary>Without its secrets: a value that has a reference is empty.</summary>
    internal FeedSpec Unresolved() =>
        FeedReader.Read(JsonNode.Parse(Json)!.AsObject(), $"The feed {Name}", new Reading());

    /// <summary>With its secrets.</summary>
    /// <exception cref="FeedException">AO-CAP-8100: a reference cannot be resolved, or its value is invalid.
    /// </exception>
    internal FeedSpec Resolve(Func<string, string?> variable, ReferencePolicy? policy = null) => FeedReader.Read(
        JsonNode.Parse(Json)!.AsObject(), $"The feed {Name}",
        new Reading { References = new ReferenceResolver(variable, policy ?? ReferencePolicy.Unconfined) });

    /// <param name="bytes">In any encoding that files may have.</param>
    /// <param name="subject">What errors call it.</param>
    /// <param name="folder">Null refuses relative paths.</param>
    internal static FeedDefinition Read(ReadOnlySpan<byte> bytes, string subject, string? folder) =>
        Parse(TextOf(bytes, subject), subject, folder);

    /// <exception cref="FeedException">AO-CAP-8100: it is too large, or no text.</exception>
    internal static string TextAt(string path)
    {
        using FileStream file = File.OpenRead(path);

        // A character takes three bytes at most, so a file that fills this has too many.
        byte[] bytes = new byte[(3 * Limits.FileBytes) + 4];
        int length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        if (length == bytes.Length)
        {
            throw FeedReader.Invalid(path, [TooLarge]);
        }

        return TextOf(bytes.AsSpan(0, length), path);
    }

    /// <exception cref="FeedException">AO-CAP-8100: it is no mapping of YAML or JSON.</exception>
    internal static FeedJson TreeOf(string text, string subject)
    {
        if (text.Length > Limits.FileBytes)
        {
            throw FeedReader.Invalid(subject, [TooLarge]);
        }

        if (text.Contains('\0'))
        {
            throw FeedReader.Invalid(subject, [$"The file contains NUL characters. {FileText.Fix}"]);
        }

        try
        {
            return new FeedJson(YamlReader.Read(text, Limits.FileBytes));
        }
        catch (YamlFormatException wrong)
        {
            throw FeedReader.Invalid(subject, [$"line {Math.Max(1, wrong.Place.Line)}: {wrong.Message}"]);
        }
    }

    private static string TextOf(ReadOnlySpan<byte> bytes, string subject) =>
        FileText.Of(bytes) ?? throw FeedReader.Invalid(subject, [$"The file {FileText.Problem} {FileText.Fix}"]);

    private static FeedDefinition Parse(string text, string subject, string? folder)
    {
        FeedJson tree = TreeOf(text, subject);
        var reading = new Reading { File = tree, Folder = folder };
        return new FeedDefinition(FeedReader.Read(tree.Root, subject, reading).Name, tree.Root.ToJsonString());
    }
}

using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Opens a YAML document.</summary>
internal static class Document
{
    /// <returns>The fields of the document; null if it cannot be read at all.</returns>
    public static Fields? Open(string text, Findings findings)
    {
        try
        {
            if (DocumentSize.WhyNot(text) is var (place, problem, fix))
            {
                findings.Note("", place);
                findings.AddQuoting("", "AO-CFG-4110", problem, fix);
                return null;
            }

            var stream = new YamlStream();
            stream.Load(new StringReader(text));
            if (stream.Documents is [{ RootNode: YamlMappingNode root }])
            {
                return new Fields(root, "", findings);
            }

            findings.Add(
                "", "AO-CFG-4110", "is not a single mapping of fields.",
                "Write each field as name: value, and no second document after ---.");
        }
        catch (YamlException fault)
        {
            findings.Note("", PlaceOf(fault.Start));
            findings.AddQuoting(
                "", "AO-CFG-4110", $"is not valid YAML: {fault.Message.TrimEnd('.')}.",
                OddSpace(text) ?? "Check indentation, quotes and brackets there and in the line before.");
        }

        return null;
    }

    public static Place PlaceOf(Mark mark) => new((int)mark.Line, (int)mark.Column);

    /// <summary>People cannot see these, and the parser names another line.</summary>
    private static string? OddSpace(string text) =>
        Array.FindIndex(
            text.Split('\n'),
            line => line.TrimStart(' ').StartsWith('\t') || line.Contains('\u00A0', StringComparison.Ordinal))
        is var index and >= 0
            ? $"Line {index + 1} has a tab or a no-break space; write ordinary spaces."
            : null;
}

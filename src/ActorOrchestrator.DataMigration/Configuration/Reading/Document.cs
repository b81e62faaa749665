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
                "Check indentation, quotes and brackets there and in the line before.");
        }

        return null;
    }

    public static Place PlaceOf(Mark mark) => new((int)mark.Line, (int)mark.Column);
}

using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Opens a source or task file.</summary>
internal static class Document
{
    /// <summary>Only aliases can reach this: etcd stores far less.</summary>
    private const int MaxCharacters = 32 << 20;

    /// <returns>The fields of the document; null if it cannot be read at all.</returns>
    public static Fields? Open(string text, Findings findings)
    {
        try
        {
            return new Fields(YamlReader.Read(text, MaxCharacters), "", findings);
        }
        catch (YamlFormatException wrong)
        {
            findings.Note("", wrong.Place);
            findings.AddQuoting("", "AO-CFG-4110", wrong.Problem, wrong.Fix);
            return null;
        }
    }
}

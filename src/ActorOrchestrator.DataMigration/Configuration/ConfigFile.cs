using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>A source or task file as it lies on a disk.</summary>
internal static class ConfigFile
{
    /// <param name="bytes">All of it.</param>
    /// <param name="file">Its name, for messages.</param>
    /// <param name="read">Reads the text.</param>
    public static Parsed<T> Read<T>(ReadOnlySpan<byte> bytes, string file, Func<string, string, Parsed<T>> read)
        where T : class
    {
        var text = FileText.Of(bytes);
        if (text.Text is not null)
        {
            return read(text.Text, file);
        }

        var findings = new Findings(file);
        findings.Note("", new TextPlace(text.Line, 1));
        findings.Add("", "AO-CFG-4110", text.Problem, FileText.Fix);
        return new Parsed<T>(null, findings.All);
    }
}

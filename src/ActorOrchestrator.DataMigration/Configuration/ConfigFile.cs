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
        if (FileText.Of(bytes) is { } text)
        {
            return read(text, file);
        }

        var findings = new Findings(file);
        findings.Add("", "AO-CFG-4110", FileText.Problem, FileText.Fix);
        return new Parsed<T>(null, findings.All);
    }
}

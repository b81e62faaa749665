using System.Text;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: a file has the letters that its author sees, or is refused; it never has others.
/// Method: one text, saved as editors and shells of several systems do it.
/// </summary>
public sealed class FileTextTests
{
    private const string Text = "name: t\n# Zoë, 中, 🙂\n";

    public static TheoryData<string, byte[]> Readable => new()
    {
        { "UTF-8", Encoding.UTF8.GetBytes(Text) },
        { "UTF-8 with a mark", [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(Text)] },
        { "UTF-16", [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Text)] },
        { "big-endian UTF-16", [.. Encoding.BigEndianUnicode.Preamble, .. Encoding.BigEndianUnicode.GetBytes(Text)] },
    };

    public static TheoryData<string, byte[]> Unreadable => new()
    {
        { "Latin-1", Encoding.Latin1.GetBytes("name: t\n# Zoë\n") },
        { "Latin-1 behind the mark of UTF-8", [.. Encoding.UTF8.Preamble, .. Encoding.Latin1.GetBytes("# Zoë\n")] },
        { "UTF-16 without a byte order mark", Encoding.Unicode.GetBytes("name: t\n") },
    };

    [Theory]
    [MemberData(nameof(Readable))]
    public void Letters_stay_the_same(string form, byte[] bytes) =>
        Assert.Equal((form, Text), (form, FileText.Of(bytes)));

    [Theory]
    [MemberData(nameof(Unreadable))]
    public void A_guess_is_refused(string form, byte[] bytes)
    {
        Parsed<TaskConfig> parsed = ConfigFile.Read(bytes, "task.yaml", TaskFile.Read);

        ConfigError error = Assert.Single(parsed.Errors);
        Assert.Equal((form, "AO-CFG-4110"), (form, error.Code));
        Assert.Contains("is not UTF-8", error.Message, StringComparison.Ordinal);
        Assert.Equal("Save the file as UTF-8.", error.Fix);
    }
}

using System.Text;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: a file has the letters that its author sees, or is refused with its line; it never has others.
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

    public static TheoryData<string, byte[], int, string> Unreadable => new()
    {
        { "Latin-1", Encoding.Latin1.GetBytes("name: t\n# Zoë\n"), 2, "0xEB" },
        { "Latin-1 with CR", Encoding.Latin1.GetBytes("name: t\r#\r# Zoë\r"), 3, "0xEB" },
        { "UTF-16 without a byte order mark", Encoding.Unicode.GetBytes(Text), 1, "UTF-16" },
        { "UTF-16 cut off", [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Text)[..^1]], 1, "corrupt" },
        { "UTF-32", [.. Encoding.UTF32.Preamble, .. Encoding.UTF32.GetBytes(Text)], 1, "UTF-32" },
    };

    [Theory]
    [MemberData(nameof(Readable))]
    public void Letters_stay_the_same(string form, byte[] bytes) =>
        Assert.Equal((form, Text), (form, FileText.Of(bytes).Text));

    [Theory]
    [MemberData(nameof(Unreadable))]
    public void A_guess_is_refused_with_its_line(string form, byte[] bytes, int line, string problem)
    {
        Parsed<TaskConfig> parsed = ConfigFile.Read(bytes, "task.yaml", TaskFile.Read);

        ConfigError error = Assert.Single(parsed.Errors);
        Assert.Equal((form, line, "AO-CFG-4110"), (form, error.Line, error.Code));
        Assert.Contains(problem, error.Message, StringComparison.Ordinal);
        Assert.Equal("Save the file as UTF-8.", error.Fix);
    }
}

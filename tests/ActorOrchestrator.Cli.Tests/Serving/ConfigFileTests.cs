using ActorOrchestrator.Cli.Serving;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.Cli.Tests.Serving;

/// <summary>
/// Goal: a configuration file means here what it means to etcd, and what is wrong with it is said with its line.
/// Method: transcripts: a file on a line, and below it what differs from the server without one.
/// </summary>
public sealed class ConfigFileTests
{
    [Fact]
    public void Its_keys_become_options_warnings_and_errors() => Transcript.Run("config-file.txt", words =>
    {
        IEnumerable<string> lines = string.Join(' ', words).Split('|')
            .Select(line => line.TrimStart('.').PadLeft(line.Length));
        return FlagReaderTests.Differences(Read(_ => new StringReader(string.Join('\n', lines))));
    });

    [Fact]
    public void A_file_that_is_missing_or_too_large_is_an_error()
    {
        Assert.Equal(
            ["The configuration file etcd.yml cannot be read: No such file."],
            Read(_ => throw new FileNotFoundException("No such file.")).Errors);
        Assert.Equal(
            ["The configuration file etcd.yml cannot be read: It has more than 1048576 characters."],
            Read(_ => new StringReader(new string('#', 2 << 20))).Errors);
    }

    private static ServerSetting Read(Func<string, TextReader> open) =>
        FlagReader.Read(["--config-file", "etcd.yml"], [], open);
}

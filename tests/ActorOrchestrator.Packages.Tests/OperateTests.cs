namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: the files of docs/operate start an <c>ao</c> that understands what they say.
/// Method: their command lines are read, and each flag is looked for in the help of the installed tool.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class OperateTests(PackedFeed feed)
{
    [Fact]
    public void Flags_in_the_files_of_docs_operate_exist()
    {
        string[][] commands = [.. OfCompose(), .. OfKubernetes()];
        UserShell terminal = feed.Open("operate");

        Assert.Equal(
            ["etcd", "etcd", "node", "node", "node", "node"], commands.Select(command => command[0]).Order());
        Assert.All(commands.ToLookup(command => command[0]), verb =>
        {
            string help = terminal.Run(feed.Ao, verb.Key, "--help");
            string[] flags = [.. verb.SelectMany(words => words).Where(word => word.StartsWith('-'))
                .Select(word => word.Split('=')[0])];
            Assert.NotEmpty(flags);
            Assert.All(flags, flag => Assert.Matches($@"\n  {flag} ", help));
        });
        using var secret = new SecretFile();
        string[] dryRun = ["--dry-run", "--secret-key-file", secret.Path];
        terminal.Run(feed.Ao, [.. commands.First(command => command[0] is "etcd"), .. dryRun]);
        terminal.Run(feed.Ao, [.. commands.Last(command => command[0] is "etcd"), .. dryRun]);
    }

    [Theory]
    [InlineData("compose.yaml")]
    [InlineData("kubernetes.yaml")]
    public void Images_have_the_tag_of_this_version(string file)
    {
        IEnumerable<string> images = Checkout.Read($"docs/operate/{file}").Split('\n').Select(line => line.Trim())
            .Where(line => line.StartsWith("image:", StringComparison.Ordinal));

        Assert.Equal([$"image: actororchestrator/ao:{Published.Version}"], images.Distinct(StringComparer.Ordinal));
    }

    private static IEnumerable<string[]> OfCompose() =>
        ManifestTests.ComposeServices()
            .Select(service => ((List<object>)service["command"]).Cast<string>().ToArray());

    private static IEnumerable<string[]> OfKubernetes() =>
        Checkout.Read("docs/operate/kubernetes.yaml").Replace("$(POD)", "ao-etcd-0").Split("args:\n").Skip(1)
            .Select(rest => rest.Split('\n').Select(line => line.Trim()).TakeWhile(line => line is ['-', ' ', ..])
                .Select(line => line[2..]).ToArray());
}

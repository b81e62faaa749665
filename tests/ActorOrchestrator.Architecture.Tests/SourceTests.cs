using ActorOrchestrator.Architecture.Tests.Rules;

namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: no file names a path that exists on one machine only.
/// Method: all files as text; counter-examples are lines below.
/// </summary>
public sealed class SourceTests
{
    [Fact]
    public void Text_is_the_same_on_every_machine()
    {
        var texts = Repository.Files.Select(path => (path, text: Repository.Read(path)))
            .Where(file => PortableText.IsText(file.text)).ToList();

        Assert.NotEmpty(texts);
        Verdict.Holds(texts.SelectMany(file => PortableText.Violations(file.path, file.text)));
    }

    [Theory]
    [InlineData("see /" + "home/someone/checkout")]
    [InlineData("C:" + "\\Users\\someone")]
    public void Text_of_one_machine_is_reported(string text) =>
        Assert.Single(PortableText.Violations("a.md", text));

    [Theory]
    [InlineData("https://example.org/" + "home/page")]
    [InlineData("tests/" + "work/plan.txt")]
    [InlineData("--data-dir=/" + "home/app/etcd")]
    public void Text_of_any_machine_is_left_in_peace(string text) =>
        Assert.Empty(PortableText.Violations("a.md", text));
}

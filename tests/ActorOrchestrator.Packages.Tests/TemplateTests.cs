namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: <c>dotnet new actororchestrator</c> makes a service that runs, and whose tests pass, under any name.
/// Method: generated from the package with a private list of templates; the name is no name of a namespace.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class TemplateTests(PackedFeed feed)
{
    [Fact]
    public void A_new_service_passes_its_tests_and_runs()
    {
        UserShell terminal = feed.Open("new");
        string folder = Path.Combine(feed.Users, "new", "My-Shop");
        string package = Path.Combine(feed.Packages, $"ActorOrchestrator.Templates.{feed.Version}.nupkg");
        string[] hive = ["--debug:custom-hive", Path.Combine(feed.Users, "hive")];
        terminal.Run("dotnet", ["new", "install", package, .. hive]);
        terminal.Run("dotnet", ["new", "actororchestrator", "--name", "My-Shop", .. hive]);
        string[] sources = [.. Directory.GetFiles(folder, "*.*", SearchOption.AllDirectories).Select(File.ReadAllText)];

        UserShell service = feed.Open("new/My-Shop");
        string tests = service.Run("dotnet", "test");
        string output = service.RunUntil(
            "shard 5 → ", _ => { }, Path.Combine(folder, "My-Shop", "bin", "Debug", "net10.0", "My-Shop"));

        Assert.Matches("Passed: +2,", tests);
        Assert.Contains("shard 5 → ", output, StringComparison.Ordinal);
        Assert.All(sources, source => Assert.DoesNotMatch("Shard[-_]Service", source));
    }
}

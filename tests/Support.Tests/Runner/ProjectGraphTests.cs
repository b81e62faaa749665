using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: <c>check</c> runs the tests that a change can break, and all of them if it cannot tell.</summary>
public sealed class ProjectGraphTests
{
    private static readonly ImmutableArray<ProjectInputs> Projects =
    [
        new("src/Etcd", References: [], Files: [], Reads: []),
        new("src/Etcd.Server", References: [], Files: [], Reads: []),
        new("src/Core", References: ["src/Etcd"], Files: [], Reads: []),
        new("tests/Core.Tests", References: ["src/Core"], Files: [], Reads: ["docs/reference"]),
        new("tests/Linking.Tests", References: ["tests/Core.Tests"], Files: ["src/Etcd.Server/Log.cs"], Reads: []),
    ];

    [Theory]
    [InlineData("src/Etcd/Client.cs", "Core Core.Tests Etcd Linking.Tests")]
    [InlineData("src/Etcd.Server/Disk.cs", "Etcd.Server")]
    [InlineData("src/Etcd.Server/Log.cs", "Etcd.Server Linking.Tests")]
    [InlineData("docs/reference/logs.md", "Core.Tests")]
    [InlineData("docs/reference/logs.md src/Etcd.Server/Disk.cs", "Core.Tests Etcd.Server")]
    [InlineData("", "")]
    public void A_file_affects_its_readers_and_the_projects_that_are_built_from_it(string files, string affected) =>
        Assert.Equal(affected, AffectedBy(files));

    [Fact]
    public void A_file_that_no_project_is_known_to_use_affects_all() => Assert.Equal(
        "Core Core.Tests Etcd Etcd.Server Linking.Tests", AffectedBy("src/Etcd.Server/Disk.cs Directory.Build.props"));

    private static string AffectedBy(string files) => string.Join(
        ' ',
        ProjectGraph.AffectedBy(files.Split(' ', StringSplitOptions.RemoveEmptyEntries), Projects)
            .Order(StringComparer.Ordinal));
}

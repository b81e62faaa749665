using ActorOrchestrator.Architecture.Tests.Rules;

namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: the core can be read from top to bottom, because no two of its folders use each other.
/// Method: the names of types in its sources; counter-examples are added to these.
/// </summary>
public sealed class FolderTests
{
    private static readonly ImmutableArray<SourceFile> Core = Repository.Sources(FolderArrows.Core);

    [Fact]
    public void A_folder_of_the_core_uses_only_those_before_it() => Verdict.Holds(FolderArrows.Violations(Core));

    [Theory]
    [InlineData("Api/Keys", "Snapshot all;", "uses Snapshot of Api/Snapshots")]
    [InlineData("Deciding/Txn", "using ActorOrchestrator.Running.Loops;\nIPeer peer;", "uses IPeer of Running/Loops")]
    [InlineData("Deciding/Txn", "Running.Loops.IPeer peer;", "uses IPeer of Running/Loops")]
    [InlineData("Utils", "", "give the folder Utils its place")]
    public void An_arrow_upwards_or_a_new_folder_is_reported(string folder, string code, string told)
    {
        var added = SourceFile.Parse($"{FolderArrows.Core}{folder}/New.cs", code);

        Assert.Contains(told, Assert.Single(FolderArrows.Violations(Core.Add(added))), StringComparison.Ordinal);
    }
}

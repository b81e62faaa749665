using ActorOrchestrator.Architecture.Tests.Rules;

namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: the core can be read from top to bottom, because no two of its layers use each other.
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

    [Theory]
    [InlineData("Running/State/New.cs", "Txn", "CommitLoop")]
    [InlineData("Running/State/New.cs", "Txn", "TxnSender")]
    [InlineData("Running/Txn/New.cs", "State", "StateLoop")]
    [InlineData("Running/Txn/New.cs", "State", "StateActor")]
    [InlineData("Running/Txn/New.cs", "Txn", "TxnActor")]
    [InlineData("Running/Txn/New.cs", "Actors", "LoopActor")]
    [InlineData("Running/Txn/NewProtocol.cs", "Txn", "TxnSender")]
    [InlineData("Running/Txn/NewProtocol.cs", "State", "StateSpec")]
    [InlineData("Running/Txn/NewActor.cs", "State", "StateLoop")]
    [InlineData("Running/Loops/New.cs", "Txn", "TxnProtocol")]
    [InlineData("Deciding/Txn/NewProtocol.cs", "Txn", "TxnProtocol")]
    [InlineData("Deciding/Txn/NewActor.cs", "Txn", "TxnActor")]
    public void Sharing_a_folder_opens_no_way_to_actors_loops_or_their_parts(string file, string folder, string type) =>
        Assert.Contains(
            $"uses {type} of Running/{folder}", Assert.Single(Violations(file, folder, type)),
            StringComparison.Ordinal);

    [Theory]
    [InlineData("Running/Watcher/New.cs", "Tree", "TreeProtocol")]
    [InlineData("Running/Tree/New.cs", "Watcher", "WatcherSpec")]
    [InlineData("Running/Watcher/NewActor.cs", "Actors", "LoopActor")]
    public void Protocols_earlier_specs_and_the_base_of_actors_may_be_used(string file, string folder, string type) =>
        Assert.Empty(Violations(file, folder, type));

    private static IEnumerable<string> Violations(string file, string folder, string type) => FolderArrows.Violations(
        Core.Add(SourceFile.Parse(FolderArrows.Core + file, $"using ActorOrchestrator.Running.{folder};\n{type} x;")));
}

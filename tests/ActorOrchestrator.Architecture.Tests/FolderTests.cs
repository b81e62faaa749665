using ActorOrchestrator.Architecture.Tests.Rules;

namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: the core can be read from top to bottom, because no two of its subjects use each other.
/// Method: the names of types in its sources; counter-examples are added to these.
/// </summary>
public sealed class FolderTests
{
    private static readonly ImmutableArray<SourceFile> Core = Repository.Sources(FolderArrows.Core);

    [Fact]
    public void A_folder_of_the_core_uses_only_those_before_it() => Verdict.Holds(FolderArrows.Violations(Core));

    [Theory]
    [InlineData("Keys", "JobStatus status;", "uses JobStatus of Jobs")]
    [InlineData("Inboxes", "Jobs.Ownership.JobHost host;", "uses JobHost of Jobs/Ownership")]
    [InlineData("Utils", "", "give the folder Utils its place")]
    public void An_arrow_upwards_or_a_new_folder_is_reported(string folder, string code, string told)
    {
        var added = SourceFile.Parse($"{FolderArrows.Core}{folder}/New.cs", code);

        Assert.Contains(told, Assert.Single(FolderArrows.Violations(Core.Add(added))), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Activations/New.cs", "Jobs/Ownership", "JobHost", "comes later")]
    [InlineData("Inboxes/New.cs", "Jobs", "Claim", "comes later")]
    [InlineData("Messaging/New.cs", "Jobs", "Placement", "comes later")]
    [InlineData("Context/New.cs", "Jobs/Ownership", "JobHost", "comes later")]
    [InlineData("Runtime/New.cs", "Reactors/Txn", "TxnProtocol", "comes later")]
    [InlineData("Jobs/Decisions/New.cs", "Runtime", "IPeer", "is not pure")]
    [InlineData("Jobs/Decisions/New.cs", "Activations", "SaveQueue", "is not pure")]
    [InlineData("Jobs/Decisions/New.cs", "Reactors/Txn", "TxnProtocol", "is not pure")]
    [InlineData("Keys/New.cs", "Context", "OrchestratorSetting", "is not pure")]
    [InlineData("Reactors/Txn/NewProtocol.cs", "Reactors/Txn", "TxnSender", "is not pure")]
    [InlineData("Reactors/State/New.cs", "Reactors/Txn", "CommitLoop", "other folders know only")]
    [InlineData("Reactors/Txn/NewActor.cs", "Reactors/State", "StateLoop", "other folders know only")]
    [InlineData("Reactors/Txn/New.cs", "Reactors/Txn", "TxnActor", "only actors")]
    [InlineData("Reactors/Txn/New.cs", "Runtime", "LoopActor", "only actors")]
    public void A_forbidden_use_is_reported_with_its_rule(string file, string folder, string type, string rule) =>
        Assert.Contains(
            $"uses {type} of {folder}, which {rule}", Assert.Single(Violations(file, folder, type)),
            StringComparison.Ordinal);

    [Theory]
    [InlineData("Reactors/Watcher/New.cs", "Reactors/Tree", "TreeProtocol")]
    [InlineData("Reactors/Tree/New.cs", "Reactors/Watcher", "WatcherSpec")]
    [InlineData("Reactors/Watcher/NewActor.cs", "Runtime", "LoopActor")]
    public void Protocols_earlier_specs_and_the_base_of_actors_may_be_used(string file, string folder, string type) =>
        Assert.Empty(Violations(file, folder, type));

    private static IEnumerable<string> Violations(string file, string folder, string type)
    {
        string code = $"using ActorOrchestrator.{folder.Replace('/', '.')};\n{type} x;";
        return FolderArrows.Violations(Core.Add(SourceFile.Parse(FolderArrows.Core + file, code)));
    }
}

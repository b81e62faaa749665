using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using Xunit.Abstractions;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Merging;

/// <summary>
/// Goal: whenever a merge has caught up, the target has the rows and unique keys of its shards, except for what the
/// file accepts. At the end of the history no lock waits, and an operator has had to do nothing but order copies.
/// Method: seeded random histories on real servers, which are also the judges.
/// </summary>
[Collection(nameof(Mergers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class RandomMergeContract(SourceServers servers, ITestOutputHelper output)
{
    [Theory]
    [InlineData("pessimistic")]
    [InlineData("optimistic")]
    public Task Three_shards_that_run_one_history_at_any_distance_are_merged(string mode) =>
        Seeds.ForEachAsync(
            TestRun.IsLong ? 2 : 1, async seed => output.WriteLine(await RandomMerge.RunAsync(servers, mode, seed)));
}

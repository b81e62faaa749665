
namespace ActorOrchestrator.DataMigration.Tests.Simulation;

/// <summary>
/// Goal: whatever dies, stands still or is cut off, the merged tables become what the sources have; each DDL changes
/// them once.
/// Method: whole clusters in virtual time, a pessimistic and an optimistic task side by side.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class MergeTests
{
    public static TheoryData<int> Runs => [.. Seeds.Take(3)];

    public static TheoryData<int> OneRun => [.. Seeds.Take(1)];

    [Fact]
    public async Task A45_Tables_of_three_sources_are_merged()
    {
        await using MergeSimulation simulation = await MergeSimulation.StartAsync(nodes: 3, rows: 10, seed: 1);

        await simulation.RunAsync(faults: 0);

        await simulation.ExpectMergedAsync();
        Assert.Equal(12, (await simulation.ExecutedAsync("orders")).Length);
    }

    [Theory]
    [MemberData(nameof(OneRun))]
    public async Task Copies_of_logs_are_as_good_as_logs_whoever_makes_them(int seed)
    {
        await using MergeSimulation simulation =
            await MergeSimulation.StartAsync(nodes: 4, rows: 6, seed, isRelayed: true);

        await simulation.RunAsync(faults: 8);

        await simulation.ExpectMergedAsync();
        await simulation.ExpectCopiesAsync();
    }

    [Theory]
    [MemberData(nameof(OneRun))]
    public async Task Shards_that_contradict_each_other_wait_until_one_gives_in(int seed)
    {
        await using MergeSimulation simulation =
            await MergeSimulation.StartAsync(nodes: 3, rows: 6, seed, hasConflict: true);

        await simulation.QuarrelAsync();

        await simulation.ExpectMergedAsync();
    }

    [Theory]
    [MemberData(nameof(Runs))]
    public async Task A46_Faults_lose_and_repeat_nothing(int seed)
    {
        await using MergeSimulation simulation = await MergeSimulation.StartAsync(nodes: 4, rows: 6, seed);

        await simulation.RunAsync(faults: 8);

        await simulation.ExpectMergedAsync();
        Assert.Equal(12, (await simulation.ExecutedAsync("orders")).Length);
    }
}

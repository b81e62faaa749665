using ActorOrchestrator.Hosting.Root;
using ActorOrchestrator.Reactors;

namespace ActorOrchestrator.Tests.Reactors;

/// <summary>
/// Goal: which trees run, and who migrates the stored keys (sections 3 and 12).
/// Method: every set of facts, against the sentence of the specification.
/// </summary>
public sealed class TreePlanTests
{
    [Fact]
    public void A_tree_runs_while_what_it_depends_on_lasts()
    {
        for (int set = 0; set < 32; set++)
        {
            var facts = new TreeFacts(
                HasSession: (set & 1) != 0, HasStandaloneLease: (set & 2) != 0, IsLeading: (set & 4) != 0,
                IsSchemaRight: (set & 8) != 0, IsDraining: (set & 16) != 0);

            Assert.Equal((set & 28) == 12, TreePlan.IsWanted(ReactorScope.Owner, facts));
            Assert.Equal((set & 25) == 9, TreePlan.IsWanted(ReactorScope.Member, facts));
            Assert.Equal((set & 18) == 2, TreePlan.IsWanted(ReactorScope.Unfenced, facts));
        }
    }

    [Theory]
    [InlineData(2, true, SchemaStep.Go)]
    [InlineData(2, false, SchemaStep.Go)]
    [InlineData(3, true, SchemaStep.Refuse)]
    [InlineData(3, false, SchemaStep.Refuse)]
    [InlineData(1, true, SchemaStep.Migrate)]
    [InlineData(0, true, SchemaStep.Migrate)]
    [InlineData(1, false, SchemaStep.Wait)]
    internal void M1_M2_M3_Equal_starts_newer_is_refused_and_only_the_leader_migrates(
        long stored, bool leads, SchemaStep step) =>
        Assert.Equal(step, SchemaPlan.Decide(new StoredSchema(stored, stored), 2, leads, OlderProcesses.None));

    [Fact]
    public void M2_A_migration_goes_on_behind_the_last_step_that_was_committed()
    {
        Assert.Equal("1>3#4", SchemaPlan.Progress(1, 3, 4));
        Assert.Equal(5, SchemaPlan.NextStep("1>3#4", 1, 3));
        Assert.Equal(0, SchemaPlan.NextStep("", 1, 3));
        Assert.Equal(5, SchemaPlan.NextStep("1>2#4", 1, 3));
        Assert.Equal(0, SchemaPlan.NextStep("1>2#4", 2, 3)); // Another migration's.
        Assert.Equal(0, SchemaPlan.NextStep("11>3#4", 1, 3));
    }
}

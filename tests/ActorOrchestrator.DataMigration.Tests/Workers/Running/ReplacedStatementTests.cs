using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Running;

/// <summary>Goal: a skip that an earlier version has stored still names its statement. Method: positions as texts.
/// </summary>
public sealed class ReplacedStatementTests
{
    [Theory]
    [InlineData("b.1:40#2.2~g7-5f0c9a1e-t7.0.7.3a.9d.2b@0-7-58", "DO 1")]
    [InlineData("b.1:40#2.3~g7-5f0c9a1e@0-7-58", null)]
    [InlineData("b.2:40#2.2~g7-5f0c9a1e@0-7-58", null)]
    public void All_of_a_position_counts_but_its_note(string position, string? found) => Assert.Equal(
        found,
        ImmutableSortedDictionary<string, string>.Empty.Add("b.1:40#2.2~g7-5f0c9a1e@0-7-58", "DO 1")
            .At(LogPosition.Parse(position)));
}

using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: the root hears of outcomes in batches, without noise.
/// Method: the reporter alone; the test is the root.
/// </summary>
public sealed class TreeReporterTests
{
    private readonly TreeStand _tree = new();
    private readonly TreeReporter _reporter;
    private bool _hasListeners = true;

    public TreeReporterTests() =>
        _reporter = new TreeReporter(_tree.Carrier, _tree.Context, _tree.Root, () => _hasListeners);

    [Fact]
    public void Without_a_listener_a_commit_does_not_wake_the_root()
    {
        _hasListeners = false;

        _reporter.Settled(new SettledGroup("a", new GroupOutcome.Committed(5, 1)), attempts: 1, isOfTick: true);
        _reporter.Flush();

        _tree.Root.ExpectNothing();
    }

    [Fact]
    public void Outcomes_are_sent_in_one_message()
    {
        _reporter.Settled(new SettledGroup("a", new GroupOutcome.Committed(5, 1)), 1, isOfTick: true);
        _reporter.Settled(new SettledGroup("b", new GroupOutcome.Committed(5, 1)), 1, isOfTick: true);

        _reporter.Flush();

        Assert.Equal(2, _tree.Root.Expect<TreeProtocol.Happened>().Events.Length);
    }

    [Fact]
    public void An_unchanged_group_is_not_an_event()
    {
        _reporter.Settled(new SettledGroup("a", new GroupOutcome.Unchanged(5)), 1, isOfTick: true);

        _reporter.Flush();

        _tree.Root.ExpectNothing();
    }
}

using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Tests.Top;

/// <summary>Goal: the check of <c>ao dev --once</c> can fail. Method: views that are made by hand.</summary>
public sealed class AccountsViewTests
{
    [Fact]
    public void The_check_waits_for_each_account_and_counts_money_in_transit()
    {
        AccountsView before = ViewOf(cents: 1_000, payments: 1, inTransit: 0);
        AccountsView after = ViewOf(cents: 999, payments: 2, inTransit: 12);

        Assert.True(after.HasContinued(before));
        Assert.False((after with { Balances = after.Balances.SetItem(5, new(999, 1)) }).HasContinued(before));
        Assert.Throws<CliException>(() => (after with { CentsInTransit = 11 }).HasContinued(before));
    }

    private static AccountsView ViewOf(long cents, long payments, long inTransit) =>
        new([.. Enumerable.Repeat(new DemoBalance(cents, payments), DemoAccountActor.Count)], inTransit);
}

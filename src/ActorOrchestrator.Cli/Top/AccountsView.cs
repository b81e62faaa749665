using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Top;

/// <summary>The entities of <c>ao dev</c> at one revision of etcd. Pure.</summary>
/// <param name="Balances">In the order of their ids.</param>
/// <param name="CentsInTransit">Of the deposits that wait in inboxes.</param>
internal sealed record AccountsView(ImmutableArray<DemoBalance> Balances, long CentsInTransit)
{
    public bool IsComplete => Balances.Length >= DemoAccountActor.Count;

    public long Cents => Balances.Sum(balance => balance.Cents) + CentsInTransit;

    public long Payments => Balances.Sum(balance => balance.Payments);

    public string Summary => FormattableString.Invariant(
        $"{Balances.Length} entities have made {Payments:N0} payments, and hold {Cents:N0} cents");

    /// <summary>Whether each account has paid since an earlier view.</summary>
    /// <exception cref="CliException">AO-CLI-9113: money was lost or created.</exception>
    public bool HasContinued(AccountsView earlier)
    {
        long opening = Balances.Length * DemoAccountActor.OpeningCents;
        if (Cents != opening)
        {
            throw new CliException("AO-CLI-9113", $"{Summary}, but they began with {opening}.");
        }

        return IsComplete && Balances.Zip(earlier.Balances).All(pair => pair.First.Payments > pair.Second.Payments);
    }
}

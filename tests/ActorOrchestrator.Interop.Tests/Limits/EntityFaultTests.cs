using System.Globalization;

namespace ActorOrchestrator.Interop.Tests.Limits;

/// <summary>
/// Goal: each call to an entity is applied once, on both paths, while hosts and members of etcd are killed and frozen.
/// Method: the row <c>faults</c> of <c>bench entities</c>, which fails unless all accounts agree with its ledger. It
/// has each of the seven kinds of faults once, or as many faults as <c>AO_FAULTS</c> says.
/// </summary>
[Collection(Lanes.Busy)]
[Trait(Tier.Name, Tier.Alone)]
public sealed class EntityFaultTests
{
    [UnixFact]
    public async Task Each_transfer_is_applied_once_through_faults()
    {
        Prerequisites.Require(EtcdBinary.Current.Path);
        string? wanted = Environment.GetEnvironmentVariable("AO_FAULTS");
        int faults = string.IsNullOrEmpty(wanted) ? 7 : int.Parse(wanted, CultureInfo.InvariantCulture);

        string table = await BenchmarkProgram.RunAsync(
            (3 * RealTime.Patience) + (faults * TimeSpan.FromSeconds(30)), "entities", "faults", $"--faults={faults}");

        Assert.Matches("transfers, each applied once +[1-9]", table);
    }
}

using ActorOrchestrator.DataMigration.MySql.Tests.Source;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Differential;

/// <summary>
/// Goal: whatever the source accepts, the task does not stop, and the target ends with the same rows and keys.
/// Method: seeded random tables, transactions and DDLs on real servers, which are also the judges.
/// </summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class DifferentialContract(SourceServers servers)
{
    [Fact]
    public Task A_random_history_ends_with_equal_rows_and_keys() =>
        Seeds.ForEachAsync(
            1,
            seed => DifferentialRun.RunAsync(servers.Upstream, servers.Target, seed),
            regressions: [109, 152]); // A foreign key was written with the name of a unique key, and of another one.
}

using ActorOrchestrator.ChangeCapture.Tests.Support;
using Xunit.Abstractions;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers.Deploys;

/// <summary>
/// Goal: through random migrations, deploys, rollbacks and kills, the read models of a handler and of entities end
/// equal to the table, or a status names what they lack.
/// Method: seeded releases on a real server, with hosts in this process whose types are generated.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class RandomDeployTests(ServerFixture fixture, ITestOutputHelper output) : IClassFixture<ServerFixture>
{
    [Fact]
    public Task Read_models_end_equal_to_their_table() => Seeds.ForEachAsync(
        2, async seed => output.WriteLine(await RandomDeploy.RunAsync(fixture.Server, seed)),
        regressions: [178]); // A host was killed after it had sent changes, and before it had stored its review.
}

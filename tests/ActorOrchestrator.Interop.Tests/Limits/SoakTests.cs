using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Interop.Tests.Migration;

namespace ActorOrchestrator.Interop.Tests.Limits;

/// <summary>
/// Goal: a kill loses no acknowledged save, and jobs that come and go leave nothing behind.
/// Method: the short form of <c>bench soak</c>, which judges no timings.
/// </summary>
[Collection(Lanes.Busy)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SoakTests
{
    [Theory]
    [InlineData("saves")]
    [InlineData("members")]
    public async Task The_short_soak_passes(string row)
    {
        Databases.Require(ServerKind.MariaDb);

        await BenchmarkProgram.RunAsync("soak", row, "--short");
    }
}

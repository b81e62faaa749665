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
        string output = Path.GetRelativePath(
            Checkout.PathOf("tests/ActorOrchestrator.Interop.Tests"), AppContext.BaseDirectory);
        string benchmarks = Path.Combine(Checkout.PathOf("tests/Benchmarks"), output, "Benchmarks.dll");

        await using var soak = ToolProcess.Start("dotnet", [benchmarks, "soak", row, "--short"]);
        await soak.ExitAsync().WaitAsync(3 * RealTime.Patience, RealTime.Clock);

        Assert.True(soak.ExitCode == 0, soak.Output);
    }
}

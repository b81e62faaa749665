using ActorOrchestrator.Cli.LocalServers;

namespace Benchmarks.Tests;

/// <summary>
/// Goal: a kill loses no acknowledged save, and jobs that come and go leave nothing behind.
/// Method: the short form of <c>bench soak</c>, which judges no timings.
/// </summary>
[Trait(Tier.Name, Tier.Alone)]
public sealed class SoakTests
{
    [UnixFact]
    public Task The_short_soak_of_saves_passes() => RunAsync("saves");

    [UnixFact]
    public Task The_short_soak_of_members_passes() => RunAsync("members");

    private static async Task RunAsync(string row)
    {
        _ = ServerProgram.Find(ServerKind.MariaDb) ?? throw Prerequisites.Missing("MariaDB");

        await BenchmarkProgram.RunAsync("soak", row, "--short");
    }
}

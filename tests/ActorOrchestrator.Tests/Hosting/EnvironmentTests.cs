using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: variables of the process configure an orchestrator.
/// Method: no other test runs meanwhile, because its host would refuse the variable of an orchestrator that it lacks.
/// </summary>
[Collection(nameof(EnvironmentTests))]
[CollectionDefinition(nameof(EnvironmentTests), DisableParallelization = true)]
public sealed class EnvironmentTests
{
    [Fact]
    public async Task The_environment_is_read()
    {
        const string Variable = "ACTORORCHESTRATOR__FROMOUTSIDE__SESSIONTTL";
        Environment.SetEnvironmentVariable(Variable, "1s");
        using IHost host = Hosts.Build(services => services.AddActorOrchestrator(
            "from-outside", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Teller>(Hosts.Prefix)));

        OptionsValidationException refused =
            await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync());

        Environment.SetEnvironmentVariable(Variable, null);
        Assert.Contains($"session-ttl = 1 s ({Variable}) is below 2 s.", refused.Message, StringComparison.Ordinal);
    }
}

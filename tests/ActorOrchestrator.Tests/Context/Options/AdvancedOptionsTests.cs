using System.Collections;
using ActorOrchestrator.Configuration;
using Microsoft.Extensions.Configuration;

namespace ActorOrchestrator.Tests.Context.Options;

/// <summary>
/// Goal: the configuration of the options under <c>Advanced</c> is flat.
/// Method: a command line.
/// </summary>
public sealed class AdvancedOptionsTests
{
    private static readonly IConfiguration Host = new ConfigurationBuilder()
        .AddCommandLine(["ActorOrchestrator:a:CampaignBurst=7", "ActorOrchestrator:a:RestartBurst=8"]).Build();

    [Fact]
    public void Code_outweighs_configuration_even_with_the_default_value()
    {
        var options = new OrchestratorOptions { Advanced = { CampaignBurst = 2 } };

        OptionLayers.Apply("a", options, new Hashtable(), Host);

        Assert.Equal((2, 8), (options.Advanced.CampaignBurst, options.Advanced.RestartBurst));
    }
}

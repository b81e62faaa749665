using ActorOrchestrator;
using ActorOrchestrator.Testing;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace Tenant_Service.Tests;

public sealed class FailoverTests
{
    [Fact]
    public async Task Another_process_goes_on_with_all_tenants_when_the_leader_is_killed()
    {
        await using TestHosts hosts = TestHosts.Of(prepare => new WebApplicationFactory<Program>()
            .WithWebHostBuilder(web => web.ConfigureServices(prepare)).Services);
        await hosts.StartAsync("a");
        await hosts.WhereIsAsync("t1");
        await hosts.StartAsync("b");
        using HttpClient http = hosts["b"].Host.GetTestClient();
        Assert.Equal("1", await OrderAsync(http));

        await hosts.KillAsync(await hosts.LeaderAsync());

        Assert.Equal("2", await OrderAsync(http));
        Assert.StartsWith("b runs", await http.GetStringAsync("/singleton"));
        IJobs<TenantInfo> tenants = hosts["b"].Services.GetRequiredService<IJobs<TenantInfo>>();
        await hosts.UntilAsync(async () => (await tenants.ListAsync()).Count(job => job.Member == "b") == 200);
    }

    private static async Task<string> OrderAsync(HttpClient http)
    {
        using HttpResponseMessage response = await http.PostAsync("/tenants/t1/orders", content: null);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }
}

using ActorOrchestrator;
using ActorOrchestrator.EtcdServer;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using My_Shop;
using Xunit;

public sealed class ShopTests : Akka.Hosting.TestKit.TestKit
{
    protected override void ConfigureServices(HostBuilderContext context, IServiceCollection services) =>
        services.AddInMemoryEtcd().AddOrchestrators();

    protected override void ConfigureAkka(AkkaConfigurationBuilder builder, IServiceProvider provider) =>
        builder.WithOrchestrator("shop", o => o
            .UseEmbeddedEtcd()
            .AddJobs<TenantActor, TenantInfo, long>("tenants")
            .AddMessage<PlaceOrder>().AddMessage<long>());

    [Fact]
    public async Task A_new_tenant_takes_orders()
    {
        CancellationToken cancel = TestContext.Current.CancellationToken;
        IJobs<TenantInfo> tenants = Host.Services.GetRequiredService<IJobs<TenantInfo>>();

        await tenants.PutAsync("ann", new TenantInfo("Ann"), cancel);

        Assert.Equal(1, await tenants.AskAsync<long>("ann", new PlaceOrder(), cancel));
    }
}

using ActorOrchestrator.Etcd;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;

namespace ActorOrchestrator.Aspire.Hosting.Tests;

/// <summary>
/// Goal: an AppHost gives its projects an etcd that they share.
/// Method: the sample runs with Aspire's own orchestrator. No container is started; that resource is only inspected.
/// </summary>
public sealed class AppHostTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-aspire-");

    [Fact]
    public async Task Three_replicas_divide_the_jobs_of_the_sample()
    {
        // The AppHost builds the sample, and would otherwise compile the libraries again without optimization.
        Environment.SetEnvironmentVariable("Optimize", "true");
        string ao = Path.Combine(AppContext.BaseDirectory, OperatingSystem.IsWindows() ? "ao.exe" : "ao");
        await using IDistributedApplicationTestingBuilder builder = await DistributedApplicationTestingBuilder
            .CreateAsync<Projects.AppHost>(["--ao", ao, "--data", _folder.FullName]);
        await using DistributedApplication app = await builder.BuildAsync();

        await RealTime.Expect(app.StartAsync(), "the start of the AppHost");
        await RealTime.Expect(app.ResourceNotifications.WaitForResourceHealthyAsync("etcd"), "a healthy etcd");

        string etcd = (await app.GetConnectionStringAsync("etcd"))!;
        await using var client = TestClient.Connect(etcd);
        await RealTime.Eventually(async () =>
        {
            IEnumerable<int> claimsOfEachSession = (await client.Kv.GetAsync(KeyRange.Prefix("/shop/"))).Kvs
                .Where(key => key.Key.ToStringUtf8().Contains("/claim/", StringComparison.Ordinal))
                .CountBy(key => key.Lease).Select(session => session.Value);
            Assert.Equal([6, 7, 7], claimsOfEachSession.Order());
        });
    }

    [Fact]
    public async Task The_container_compacts_has_a_health_check_and_keeps_its_data_in_its_volume()
    {
        IDistributedApplicationBuilder builder = DistributedApplication.CreateBuilder([]);

        EtcdResource etcd = builder.AddEtcd(port: 12_379).WithDataVolume("volume").Resource;

        var context = new EnvironmentCallbackContext(builder.ExecutionContext, etcd);
        foreach (EnvironmentCallbackAnnotation variable in etcd.Annotations.OfType<EnvironmentCallbackAnnotation>())
        {
            await variable.Callback(context);
        }

        EndpointAnnotation endpoint = etcd.Annotations.OfType<EndpointAnnotation>().Single();
        Assert.Equal("{etcd.bindings.client.url}", etcd.ConnectionStringExpression.ValueExpression);
        Assert.Equal(12_379, endpoint.Port);
        Assert.Equal("http2", endpoint.Transport);
        Assert.Equal($"http://0.0.0.0:{endpoint.TargetPort}", context.EnvironmentVariables["ETCD_LISTEN_CLIENT_URLS"]);
        Assert.Equal("5m", context.EnvironmentVariables["ETCD_AUTO_COMPACTION_RETENTION"]);
        Assert.Equal(
            etcd.Annotations.OfType<ContainerMountAnnotation>().Single().Target,
            context.EnvironmentVariables["ETCD_DATA_DIR"]);
        Assert.Single(etcd.Annotations.OfType<HealthCheckAnnotation>());
    }

    public void Dispose() => _folder.Delete(recursive: true);
}

using ActorOrchestrator.Cli;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Interop.Tests.Snapshots;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: <c>ao status</c> works for a service that has no HTTP API.
/// Method: a plain host with jobs, on an embedded etcd.
/// </summary>
public sealed class ServiceStatusTests
{
    [Fact]
    public async Task A_member_without_an_address_is_no_fault_and_its_failed_job_is_shown()
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddActorOrchestrator("shop", o => o.UseEtcd($"{etcd.Address}")
            .AddJobs<int>("imports", _ => throw new InvalidOperationException("boom"), jobs => jobs.MaxAttempts = 1));
        using IHost host = builder.Build();
        await host.StartAsync();
        using var ao = new AoShell();
        string command = $"status --endpoints {etcd.Address} -o table";
        (int Exit, string Output) status = (0, "");

        await RealTime.UntilAsync(
            async () => (status = await ao.TryAsync(command)).Exit == ExitCodes.Done, () => status.Output);
        Assert.Contains("leads", status.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("no leader", status.Output, StringComparison.Ordinal);

        await host.Services.GetRequiredService<IJobs<int>>().PutAsync("a", 1);

        await RealTime.UntilAsync(
            async () => (status = await ao.TryAsync(command)).Output.Contains("boom", StringComparison.Ordinal),
            () => status.Output);
        Assert.Matches(@"JOBS +FAILED\nimports +1\n", status.Output);
        Assert.Equal(ExitCodes.Unhealthy, status.Exit);
        await host.StopAsync();
    }
}

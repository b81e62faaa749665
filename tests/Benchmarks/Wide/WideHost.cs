using System.Text.Json;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Web;
using Benchmarks.Core;
using Benchmarks.Etcd;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Benchmarks.Wide;

/// <summary>A web application on a new etcd. The store has its own process, so the CPU times leave it out.</summary>
internal sealed class WideHost(EtcdProcess server) : IAsyncDisposable
{
    public const string Root = "/app/";
    public const string CpuUnit = "µs CPU";
    public const string PutFloor = "JSON round trip and put";

    private const int Callers = 64;

    private WebApplication? _app;

    public EtcdClient Etcd { get; } = server.Client();

    public string Endpoint => $"{server.Endpoint}";

    public Uri Api => new($"{_app!.Urls.Single()}/ao/api/v1/");

    public static async Task<WideHost> StartAsync(Action<OrchestratorOptions, Tally> configure)
    {
        var host = new WideHost(await EtcdProcess.StartAsync());
        await host.DeployAsync(configure);
        return host;
    }

    /// <summary>Runs numbered operations with 64 callers.</summary>
    public static Task EachAsync(int count, Func<int, Task> one) => Parallel.ForAsync(
        0, count, new ParallelOptions { MaxDegreeOfParallelism = Callers }, (i, _) => new ValueTask(one(i)));

    /// <returns>This process's CPU time for one item, in microseconds.</returns>
    public static async Task<double> CpuAsync(int items, Func<Task> all)
    {
        GC.Collect();
        TimeSpan before = Figure.Cpu;
        await all();
        return (Figure.Cpu - before).TotalMicroseconds / items;
    }

    public static Task<double> CpuOfEachAsync(int count, Func<int, Task> one) =>
        CpuAsync(count, () => EachAsync(count, one));

    /// <summary>Replaces the application, and keeps the store.</summary>
    public async Task DeployAsync(Action<OrchestratorOptions, Tally> configure)
    {
        await StopAsync();
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions { Args = ["--urls=http://127.0.0.1:0"], EnvironmentName = "Development" });
        builder.Logging.ClearProviders();
        var tally = new Tally();
        builder.Services.AddSingleton(tally).AddActorOrchestratorWeb()
            .AddActorOrchestrator("app", options => configure(options.UseEtcd(Endpoint), tally));
        _app = builder.Build();
        _app.MapActorOrchestratorWeb("/ao");
        await _app.StartAsync();
    }

    public T Get<T>()
        where T : notnull => _app!.Services.GetRequiredService<T>();

    /// <summary>The least that storing a changed state can cost.</summary>
    public Task<double> PutFloorAsync(int count, Cart cart) => CpuOfEachAsync(count, i =>
    {
        byte[] json = JsonSerializer.SerializeToUtf8Bytes(cart);
        JsonSerializer.Deserialize<Cart>(json);
        return Etcd.Kv.PutAsync(
            new PutRequest { Key = Store.Key("/floor/", i), Value = UnsafeByteOperations.UnsafeWrap(json) }).AsTask();
    });

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await Etcd.DisposeAsync();
        server.Dispose();
    }

    private async Task StopAsync()
    {
        if (_app is not null)
        {
            await _app.StopAsync();
            await _app.DisposeAsync();
        }
    }
}

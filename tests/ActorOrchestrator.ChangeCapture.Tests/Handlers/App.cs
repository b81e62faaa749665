using System.Collections.Concurrent;
using ActorOrchestrator.ChangeCapture.Tests.Running;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers;

/// <summary>A replica of an application whose feed is called <c>app</c>.</summary>
internal sealed class App(IHost host) : IAsyncDisposable
{
    // Resolved before the host starts, as by the constructor of a hosted service.
    public FeedClient Feeds { get; } = host.Services.GetRequiredService<FeedClient>();

    public Calls Calls => Get<Calls>();

    public FeedTester Tester => field ??= new FeedTester(host.Services, "app");

    public string Log => string.Join('\n', ((ReferenceTests.Lines)Get<ILoggerProvider>()).All);

    public string Etcd => $"{Get<EtcdAddress>()}";

    /// <param name="store">The host whose etcd it uses; null for its own.</param>
    public static async Task<App> StartAsync(
        Action<ChangeCaptureOptions> configure, App? store = null, Action<OrchestratorOptions>? jobs = null)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddSingleton<Calls>().AddSingleton<ILoggerProvider, ReferenceTests.Lines>();
        if (store is null)
        {
            builder.Services.AddInMemoryEtcd();
        }

        builder.Services.AddChangeCapture("default", o => configure(o.Configure(Connect)));
        if (jobs is not null)
        {
            builder.Services.AddActorOrchestrator("jobs", Connect + jobs);
        }

        IHost host = builder.Build();
        var app = new App(host);
        await host.StartAsync();
        return app;

        void Connect(OrchestratorOptions o) =>
            (store is null ? o.UseEmbeddedEtcd() : o.UseEtcd(store.Etcd)).MemberId = $"{Guid.NewGuid():N}";
    }

    public T Get<T>()
        where T : notnull => host.Services.GetRequiredService<T>();

    public async Task<FeedView> UntilAsync(Func<FeedView, bool> holds)
    {
        FeedView? feed = null;
        await RealTime.UntilAsync(
            async () => (feed = (await Feeds.ListAsync()).FirstOrDefault()) is not null && holds(feed),
            () => $"{feed}\n{string.Join('\n', Calls.All.TakeLast(20))}");
        return feed!;
    }

    public Task<FeedView> ReasonAsync(string part) =>
        UntilAsync(feed => feed.Reason?.Contains(part, StringComparison.Ordinal) is true);

    public Task CalledAsync(string call, int times = 1) => UntilAsync(_ => Calls.All.Count(call.Equals) >= times);

    public async ValueTask DisposeAsync()
    {
        await host.StopAsync();
        await ((IAsyncDisposable)host).DisposeAsync();
    }
}

/// <summary>What the handlers of one host were called with.</summary>
internal sealed class Calls
{
    public ConcurrentQueue<string> All { get; } = [];

    /// <summary>Without the calls that depend on where batches end.</summary>
    public string[] Events => [.. All.Where(call => call is not ("flush" or "dispose"))];

    public Func<string, CancellationToken, Task> Then { get; set; } = (_, _) => Task.CompletedTask;

    public Task AddAsync(string call, CancellationToken cancel)
    {
        All.Enqueue(call);
        return Then(call, cancel);
    }
}

internal sealed record Row(int Id);

internal sealed class Recorder(Calls calls) : IChangeHandler<Row>, IDisposable
{
    public Task HandleAsync(Change<Row> change, CancellationToken cancel) =>
        calls.AddAsync($"{change.Kind} {change.Table} {change.Row.Id}", cancel);

    public Task FlushAsync(CancellationToken cancel) => calls.AddAsync("flush", cancel);

    public Task OnTransactionEndAsync(ChangeOrigin transaction, CancellationToken cancel) =>
        calls.AddAsync("commit", cancel);

    public Task OnSnapshotEndAsync(string table, CancellationToken cancel) => calls.AddAsync($"end {table}", cancel);

    public Task OnTruncateAsync(string table, long ts, CancellationToken cancel) =>
        calls.AddAsync($"truncate {table}", cancel);

    public void Dispose() => calls.All.Enqueue("dispose");
}

/// <summary>Has none of the optional methods.</summary>
internal sealed class Plain<T>(Calls calls) : IChangeHandler<T>
    where T : class
{
    public Task HandleAsync(Change<T> change, CancellationToken cancel) => calls.AddAsync($"{change.Row}", cancel);
}

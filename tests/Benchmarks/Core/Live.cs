using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Hosting;
using Akka.Actor;
using Akka.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Benchmarks.Core;

/// <summary>An orchestrator in an actor system of its own, as a process has it.</summary>
internal sealed class Live : IAsyncDisposable
{
    private readonly ActorSystem _system;
    private readonly ServiceProvider _services;

    public Live(string name, IEtcdClient etcd, int seed, Action<OrchestratorOptions> configure)
    {
        var options = new OrchestratorOptions { MemberId = name, Advanced = { StopHostOnFailure = false } };
        options.UseEtcd(etcd);
        configure(options);
        _services = new ServiceCollection().AddSingleton(new Random(seed)).BuildServiceProvider();
        _system = ActorSystem.Create(
            name,
            ConfigurationFactory.ParseString("akka.loglevel = WARNING")
                .WithFallback(ActorOrchestratorExtensions.OwnSystem));
        Own = new Orchestrator(name, options, _services);
        foreach (ReactorOptions reactor in Own.Setting.Options.Reactors.Select(one => one.Options))
        {
            // Users cannot switch the limit off; here it would be what is measured.
            reactor.TickInterval = reactor.Advanced.IdleTickInterval == Timeout.InfiniteTimeSpan
                ? TimeSpan.Zero
                : reactor.TickInterval;
        }
    }

    public Orchestrator Own { get; }

    public void Start() => Own.Start(_system);

    public ValueTask DisposeAsync() => EndAsync(isCut: false);

    /// <summary>Ends it; who is cut off from etcd would try in vain to hand its work over.</summary>
    public async ValueTask EndAsync(bool isCut)
    {
        if (!isCut)
        {
            await Own.DrainAsync().ConfigureAwait(false);
        }

        await _system.Terminate().ConfigureAwait(false);
        await Own.DisposeAsync().ConfigureAwait(false);
        await _services.DisposeAsync().ConfigureAwait(false);
    }
}

/// <summary>A reactor that is one function. It finishes when its process stops, as one that is no owner's has to.
/// </summary>
internal sealed class Ticks(Func<Snapshot, TickContext, TickResult> tick) : IReactor
{
    public TickResult Tick(Snapshot snapshot, TickContext context) =>
        context.Draining ? TickResult.Finish() : tick(snapshot, context);

    /// <summary>Ticks as often as there is something to do, and never else.</summary>
    public static void Unlimited(ReactorOptions options) =>
        options.Advanced.IdleTickInterval = Timeout.InfiniteTimeSpan;
}

using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Reactors;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: a reactor that cannot be made is found when the process starts, and what its constructor does is done once.
/// Method: whole hosts; the constructors count themselves.
/// </summary>
public sealed class ReactorStartTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_missing_dependency_stops_the_start_and_is_named(bool isWithAkka)
    {
        using IHost host = Hosts.Build(services => _ = isWithAkka
            ? services.AddAkka(
                "app", akka => akka.WithOrchestrator<Needy>("a", Hosts.Prefix, o => o.UseEtcd(Hosts.Nowhere())))
            : services.AddActorOrchestrator(
                "a", o => o.UseEtcd(Hosts.Nowhere()).AddReactor<Needy>(Hosts.Prefix, ReactorScope.Member)));

        OptionsValidationException refused =
            await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync().WaitAsync(Hosts.Long));

        Assert.StartsWith(
            "AO-CFG-0009  The reactor Needy cannot be created: ", refused.Message, StringComparison.Ordinal);
        Assert.Contains(nameof(ITimeTable), refused.Message, StringComparison.Ordinal);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    [Fact]
    public async Task The_reactor_that_is_made_at_the_start_is_the_one_that_leads()
    {
        var made = new List<Counted>();
        var ticked = new TaskCompletionSource<Counted>(TaskCreationOptions.RunContinuationsAsynchronously);
        using IHost host = Hosts.Build(services => services.AddInMemoryEtcd().AddActorOrchestrator("a", o => o
            .UseEmbeddedEtcd().AddReactor("counted", Hosts.Prefix, () => new Counted(made, ticked))));
        await host.StartAsync().WaitAsync(Hosts.Long);
        Assert.Single(made);

        Assert.Same(made[0], await ticked.Task.WaitAsync(Hosts.Long));

        await host.StopAsync().WaitAsync(Hosts.Long);
        Assert.Single(made);
    }

    [Fact]
    public async Task What_may_go_better_later_does_not_stop_the_start()
    {
        int tries = 0;
        using IHost host = Hosts.Build(services => services.AddActorOrchestrator("a", o => o
            .UseEtcd(Hosts.Nowhere())
            .AddReactor("patient", Hosts.Prefix, () => ++tries > 0 ? throw new IOException("no answer") : null!)));

        await host.StartAsync().WaitAsync(Hosts.Long);

        Assert.Equal(1, tries);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    [Fact]
    public async Task Each_tree_gets_a_reactor_of_its_own_and_the_first_one_is_not_wasted()
    {
        var made = new List<Counted>();
        var reactor = new ReactorRegistration(
            "r", Hosts.Prefix, ReactorScope.Owner, new ReactorOptions(), _ => new Counted(made, new()));
        var maker = new ReactorService(services: null);

        maker.MakeFirst(reactor);
        IReactor[] taken = [maker.Make(reactor).Reactor, maker.Make(reactor).Reactor];
        maker.MakeFirst(reactor); // A tree was faster.
        await maker.DisposeAsync();

        Assert.Equal(made, taken);
        Assert.Equal([false, false], made.Select(one => one.IsDisposed));
        maker = new ReactorService(services: null);
        maker.MakeFirst(reactor);
        await maker.DisposeAsync();
        Assert.True(made[2].IsDisposed);
    }

    [Fact]
    public async Task Each_tenure_has_a_scope_that_is_disposed_of_after_its_reactor()
    {
        var log = new ConcurrentQueue<string>();
        using IHost host = Hosts.Build(services => services.AddInMemoryEtcd().AddSingleton(log).AddScoped<Ledger>()
            .AddActorOrchestrator("a", o => o.UseEmbeddedEtcd().AddReactor<Bookkeeper>(Hosts.Prefix)));
        await host.StartAsync().WaitAsync(Hosts.Long);
        await RealTime.UntilAsync(() => log.Contains("tick"));

        await host.Services.GetRequiredService<IOrchestrator>().AskAsync(new OrchestratorProtocol.Resign("a test"));
        await RealTime.UntilAsync(() => log.Count(line => line is "tick") == 2);
        await host.StopAsync().WaitAsync(Hosts.Long);

        string[] tenure = ["ledger opened", "tick", "reactor ended", "ledger closed"];
        Assert.Equal([.. tenure, .. tenure], log);
    }

    private interface ITimeTable;

    private sealed class Ledger : IAsyncDisposable
    {
        public Ledger(ConcurrentQueue<string> log)
        {
            Log = log;
            log.Enqueue("ledger opened");
        }

        public ConcurrentQueue<string> Log { get; }

        public async ValueTask DisposeAsync()
        {
            await Task.Yield();
            Log.Enqueue("ledger closed");
        }
    }

    private sealed class Bookkeeper(Ledger ledger) : IReactor, IAsyncDisposable
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            if (context.Tick == 1)
            {
                ledger.Log.Enqueue("tick");
            }

            return TickResult.Nothing;
        }

        public async ValueTask DisposeAsync()
        {
            await Task.Yield();
            ledger.Log.Enqueue("reactor ended");
        }
    }

    private sealed class Needy(ITimeTable times) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) =>
            times is null ? TickResult.Finish() : TickResult.Nothing;
    }

    private sealed class Counted : IReactor, IDisposable
    {
        private readonly TaskCompletionSource<Counted> _ticked;

        public Counted(List<Counted> made, TaskCompletionSource<Counted> ticked)
        {
            made.Add(this);
            _ticked = ticked;
        }

        public bool IsDisposed { get; private set; }

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            _ticked.TrySetResult(this);
            return TickResult.Nothing;
        }

        public void Dispose() => IsDisposed = true;
    }
}

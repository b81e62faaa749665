using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: code that hangs costs its process the leadership and its liveness, and both come back when it returns.
/// Method: two orchestrators in one host share an election; the first to lead blocks a real thread.
/// </summary>
public sealed class HangTests : IDisposable
{
    private static readonly KeyFamily<string, long> Ticks =
        KeySchema.Under(Hosts.Prefix).Table<string, long>("tick/{member}", Codec.Int64);

    private readonly ManualResetEventSlim _released = new();
    private readonly TaskCompletionSource<TickContext> _hung = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<bool> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Theory]
    [InlineData("a tick")]
    [InlineData("a patch")]
    [InlineData("a Then")]
    public async Task Another_process_leads_and_the_one_that_hangs_is_not_alive(string where)
    {
        using IHost host = Hosts.Build(services =>
        {
            services.AddInMemoryEtcd();
            foreach (string name in (string[])["a", "b"])
            {
                services.AddActorOrchestrator(name, o => o.UseEmbeddedEtcd().AddReactor(
                    "r", Hosts.Prefix, () => new Hanging(this, where),
                    configure: r => r.Advanced.TickBudget = TimeSpan.FromSeconds(1)).MemberId = name);
            }

            services.AddHealthChecks().AddActorOrchestrator();
        });
        await host.StartAsync().WaitAsync(Hosts.Long);
        string check = $"actororchestrator-{(await _hung.Task.WaitAsync(Hosts.Long)).MemberId}-live";

        Assert.True(await _next.Task.WaitAsync(Hosts.Long), "The token of the reactor that hangs has not fired.");
        HealthReportEntry live = (await host.HealthAsync())[check];
        Assert.Equal(HealthStatus.Unhealthy, live.Status);
        Assert.StartsWith($"AO-REA-2503  r: {where}", live.Description, StringComparison.Ordinal);

        _released.Set();
        await RealTime.UntilAsync(async () => (await host.HealthAsync())[check].Status is HealthStatus.Healthy);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    // Without a socket, etcd has answered a read before it is awaited. With one, that takes a busy machine.
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_migration_step_that_hangs_is_left_to_another_process(bool hasSocket)
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();
        TaskCompletionSource<string> hung = new(TaskCreationOptions.RunContinuationsAsynchronously);
        using IHost host = Hosts.Build(services =>
        {
            foreach (string name in (string[])["a", "b"])
            {
                services.AddActorOrchestrator(name, o => o
                    .UseEtcd(_ => etcd.Address!, null, hasSocket ? null : _ => etcd.OpenTransport())
                    .AddReactor<Teller>(Hosts.Prefix, configure: r => r.Advanced.TickBudget = TimeSpan.FromSeconds(1))
                    .AddMigration(to: 1, _ => Step(name)).MemberId = name);
            }

            services.AddHealthChecks().AddActorOrchestrator();
        });
        await host.StartAsync().WaitAsync(Hosts.Long);
        string stuck = await hung.Task.WaitAsync(Hosts.Long);
        string check = $"actororchestrator-{stuck}-live";

        await host.Services.GetRequiredKeyedService<IOrchestrator>(stuck is "a" ? "b" : "a").Leadership
            .WaitAsync().AsTask().WaitAsync(Hosts.Long);
        Assert.StartsWith(
            "AO-REA-2503  migration step 1", (await host.HealthAsync())[check].Description, StringComparison.Ordinal);

        _released.Set();
        await RealTime.UntilAsync(async () => (await host.HealthAsync())[check].Status is HealthStatus.Healthy);
        await host.StopAsync().WaitAsync(Hosts.Long);

        ImmutableArray<PatchGroup> Step(string member)
        {
            if (hung.TrySetResult(member))
            {
                _released.Wait();
            }

            return [];
        }
    }

    [Fact]
    public async Task An_update_that_hangs_on_a_follower_does_not_hold_up_its_orchestrator()
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync();
        using IHost host = Hosts.Build(services => services.AddActorOrchestrator("a", o => o
            .UseEtcd(_ => etcd.Address!, null, _ => etcd.OpenTransport()).AddReactor<Teller>(Hosts.Prefix)));
        await host.StartAsync().WaitAsync(Hosts.Long);
        IOrchestrator follower = host.Services.GetRequiredService<IOrchestrator>();
        await follower.Leadership.WaitAsync().AsTask().WaitAsync(Hosts.Long);
        await follower.AskAsync(new OrchestratorProtocol.Evict("a test"));

        Task<WriteResult> update = follower.UpdateAsync(Ticks, "a", _ =>
        {
            _next.TrySetResult(true);
            _released.Wait();
            return Patch.Abort("T-1", "released");
        }).AsTask();
        await _next.Task.WaitAsync(Hosts.Long);

        Assert.True((await follower.AskAsync(new OrchestratorProtocol.GetStatus())).IsEvicted);
        _released.Set();
        Assert.False((await update.WaitAsync(Hosts.Long)).IsDone);
        await host.StopAsync().WaitAsync(Hosts.Long);
    }

    public void Dispose() => _released.Set();

    private sealed class Hanging(HangTests test, string where) : IReactor
    {
        private bool _hasTicked;

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            if (_hasTicked)
            {
                return TickResult.Nothing;
            }

            _hasTicked = true;
            if (!test._hung.TrySetResult(context))
            {
                test._next.TrySetResult(test._hung.Task.GetAwaiter().GetResult().Lost.IsCancellationRequested);
                return TickResult.Nothing;
            }

            HangIn("a tick");
            return TickResult.Commit(PatchGroup.Named("g")
                .Mutate(Ticks, context.MemberId, _ => Patch.Set(HangIn("a patch")))
                .Then(() => HangIn("a Then")));
        }

        private long HangIn(string place)
        {
            if (place.Equals(where, StringComparison.Ordinal))
            {
                test._released.Wait();
            }

            return 1;
        }
    }
}

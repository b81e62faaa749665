using ActorOrchestrator.Entities;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Tests.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Int64Value = Google.Protobuf.WellKnownTypes.Int64Value;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: an entity is an ordinary Akka actor with constructor injection, which any process can call.
/// Method: hosts with real actor systems on an embedded etcd.
/// </summary>
public sealed class EntityActorTests
{
    [Fact]
    public async Task A_client_calls_entities_without_registered_messages_while_their_hosts_are_replaced()
    {
        await using JobService service = await JobService.StartAsync(o => o.AddEntityClient<Balance>("accounts"));
        IEntities<Balance> accounts = AccountsOf(service);
        Task<long[]> deposits = Task.WhenAll(Enumerable.Range(0, 20).Select(DepositAsync));

        await service.AddAsync("b", o => Configure(o));
        await accounts.CallAsync("ann", new Transfer("bob", 5));
        await service.AddAsync("c", o => Configure(o));
        await service.StopAsync("b");

        Assert.All(await deposits, cents => Assert.Equal(100, cents));
        Assert.Equal(5, await accounts.CallAsync<long>("bob", new Deposit(0)));
        Assert.Equal(new Balance(-5), await accounts.GetStateAsync("ann"));

        async Task<long> DepositAsync(int account)
        {
            long cents = 0;
            for (int i = 0; i < 100; i++)
            {
                cents = await accounts.CallAsync<long>($"{account}", new Deposit(1));
            }

            return cents;
        }
    }

    [Fact]
    public async Task An_actor_that_stops_itself_or_is_passivated_is_replaced_without_a_failed_call()
    {
        await using JobService service = await JobService.StartAsync(o => Configure(o, idleSeconds: 0));
        IEntities<Balance> accounts = AccountsOf(service);

        await Task.WhenAll(Enumerable.Range(0, 50).Select(i => accounts.CallAsync("ann", new Quit())));

        Assert.Equal(50, await accounts.CallAsync<long>("ann", new Deposit(0)));
    }

    [Fact]
    public async Task On_test_hosts_the_state_and_the_reply_outlive_a_kill()
    {
        await using var hosts = new TestHosts(services => services.AddSingleton<Journal>()
            .AddActorOrchestrator("app", o => Configure(o.UseEtcd("http://127.0.0.1:1"))));
        hosts.Timeout = RealTime.Patience;
        await hosts.StartAsync("a");
        await hosts.StartAsync("b");
        IEntities<Balance> accounts = hosts.Entities<Balance>();
        await DepositAsync(id: "1");

        await hosts.KillAsync(hosts["a"]);

        Assert.Same(hosts["b"], await hosts.WhereIsAsync("ann"));
        Assert.Equal((10, 5), (await DepositAsync(id: "2"), await DepositAsync(id: "1")));

        Task<long> DepositAsync(string id) => accounts.CallAsync<long>("ann", new Deposit(5), id);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Alone)]
    public async Task A_takeover_with_100_000_activations_starves_neither_the_session_nor_another_kind()
    {
        await using JobService service = await JobService.StartAsync(o => o.AddEntityClient<Balance>("accounts"));
        foreach (int[] some in Enumerable.Range(0, 100_000).Chunk(5_000))
        {
            await Task.WhenAll(some.Select(id => AccountsOf(service).EnqueueAsync($"{id}", new Deposit(1))));
        }

        await service.AddAsync("b", o =>
        {
            o.SessionTtl = new OrchestratorOptions().SessionTtl;
            Configure(o.AddEntities<Account, Balance>("others"));
        });
        await service["b"].Services.GetRequiredKeyedService<IEntities<Balance>>("others")
            .CallAsync("a", new Deposit(1));

        Assert.InRange(await CountAsync(), 0, 99_999);

        // Each count walks all keys, and would take the processor from the takeover.
        await RealTime.UntilAsync(async () => await CountAsync() == 100_000, every: TimeSpan.FromSeconds(1));
        Assert.Empty(service.Log.Of(301)); // No partition has ended.

        async Task<long> CountAsync()
        {
            var store = new EntityStoreClient(new JobClient(service.Etcd, KeyPrefix.Of("/app/")).Inboxes, "accounts");
            return await store.CountAsync(default);
        }
    }

    [Fact]
    public async Task Wrong_options_are_refused_at_the_start_by_their_names()
    {
        await using JobService service = await JobService.StartAsync(o => o.AddEntityClient<Balance>("accounts"));

        Exception? refusal = await Record.ExceptionAsync(() => service.AddAsync("b", o => Configure(o, -1)));

        Assert.Contains("IdleTimeout = -00:00:01", refusal?.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("early", typeof(InvalidOperationException))]
    [InlineData("ann", typeof(ArgumentOutOfRangeException))]
    public async Task The_exception_of_a_constructor_or_after_an_await_fails_a_call_and_keeps_a_command(
        string id, Type thrown)
    {
        await using JobService service = await JobService.StartAsync(o => Configure(o));
        IEntities<Balance> accounts = AccountsOf(service);
        var bad = new Transfer("bob", -1);

        await accounts.EnqueueAsync(id, bad);
        JobException failure = await Assert.ThrowsAsync<JobException>(() => accounts.CallAsync(id, bad));

        Assert.Equal(thrown.FullName, failure.ExceptionType);
        Assert.Equal(id, Assert.Single(await accounts.ListDeadLettersAsync(9)).EntityId);
        Assert.Equal(1, await accounts.DiscardDeadLettersAsync());
        Assert.Empty(await accounts.ListPageAsync(9));
    }

    [Fact]
    public async Task States_commands_and_replies_can_be_Protobuf()
    {
        await using JobService service = await JobService.StartAsync(o => o
            .AddMessage(codec: Codec.Protobuf<Int64Value>())
            .AddEntities<Register, Int64Value>("registers", kind => kind.Codec = Codec.Protobuf<Int64Value>()));
        IEntities<Int64Value> registers =
            service["a"].Services.GetRequiredKeyedService<IEntities<Int64Value>>("registers");

        // Zero is encoded as no bytes at all, which must differ from no state and from no reply.
        Assert.Equal(7, (await registers.CallAsync<Int64Value>("r", new Int64Value())).Value);
        Assert.Equal(0, (await registers.GetStateAsync("r"))?.Value);
        Assert.Equal(0, (await registers.CallAsync<Int64Value>("r", new Int64Value())).Value);
    }

    private static void Configure(OrchestratorOptions options, int idleSeconds = 60) =>
        options.AddEntities<Account, Balance>("accounts", accounts =>
        {
            accounts.IdleTimeout = TimeSpan.FromSeconds(idleSeconds);
            accounts.CallTimeout = RealTime.Patience;
            accounts.MaxDeliveries = 1;
        });

    private static IEntities<Balance> AccountsOf(JobService service) =>
        service["a"].Services.GetRequiredService<IEntities<Balance>>();

    private sealed record Balance(long Cents);

    private sealed record Deposit(long Cents);

    private sealed record Transfer(string To, long Cents);

    private sealed record Quit;

    private sealed class Account : EntityActor<Balance>
    {
        public Account(Journal journal)
            : base(new Balance(0))
        {
            ArgumentNullException.ThrowIfNull(journal);
            if (Id is "early")
            {
                State = new(1);
            }

            Command<Deposit, long>(deposit => (State = new(State.Cents + deposit.Cents)).Cents);
            Command<Quit>(_ =>
            {
                State = new(State.Cents + 1);
                Context.Stop(Self);
            });
            Command<Transfer>(async transfer =>
            {
                await Task.Yield();
                Assert.Equal(Self, Context.Self);
                State = new(State.Cents - transfer.Cents);
                Send("accounts", transfer.To, new Deposit(transfer.Cents));
                if (transfer.Cents < 0)
                {
                    throw new ArgumentOutOfRangeException(nameof(transfer));
                }
            });
        }
    }

    private sealed class Register : EntityActor<Int64Value>
    {
        public Register()
            : base(new Int64Value { Value = 7 }) => Command<Int64Value, Int64Value>(Exchange);

        private Int64Value Exchange(Int64Value next)
        {
            Int64Value previous = State;
            State = next;
            return previous;
        }
    }
}

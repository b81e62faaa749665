using ActorOrchestrator.ChangeCapture.Tests.Handlers;

namespace ActorOrchestrator.ChangeCapture.Tests.Processes;

/// <summary>Goal: samples/OrdersToActors loses no change. Method: its process is killed under writes. Each order is
/// changed only once, so no later change can hide a lost one.</summary>
public sealed class OrdersToActorsTests
{
    private const int Customers = 20;
    private const int FirstOrders = 1_000;

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task After_kills_each_actor_has_the_orders_of_its_customer()
    {
        string[] program = await File.ReadAllLinesAsync(Checkout.PathOf("samples/OrdersToActors/Program.cs"));
        Assert.InRange(program.Length, 1, 30);
        await using LocalServer server = await TestServers.StartAsync();
        await server.ExecuteAsync(
            "CREATE DATABASE s; CREATE TABLE s.orders (id BIGINT KEY, customer_id INT, total DECIMAL(10,2)); "
            + $"INSERT s.orders SELECT seq, seq % {Customers}, seq FROM s.seq_1_to_{FirstOrders}");
        await using App store = await App.StartAsync(
            _ => { },
            jobs: o =>
                o.AddEntityClient<Dictionary<long, decimal>>("customers").Advanced.Root = KeyPrefix.Of("/shop/"));
        IEntities<Dictionary<long, decimal>> customers = store.Get<IEntities<Dictionary<long, decimal>>>();
        int step = 0;
        for (int kills = TestRun.IsLong ? 10 : 1; kills > 0; kills--)
        {
            long before = (await store.Feeds.ListAsync()).Sum(feed => feed.Changes);
            await using ToolProcess victim = Start(server, store);
            await RealTime.UntilAsync(
                async () =>
                {
                    await server.ExecuteAsync(Transaction(++step));
                    return (await store.Feeds.ListAsync()).Sum(feed => feed.Changes) > before;
                },
                () => victim.Output);
            await server.ExecuteAsync(string.Concat(Enumerable.Range(0, 30).Select(_ => Transaction(++step))));
            await victim.KillAsync();
        }

        await using ToolProcess last = Start(server, store);
        IReadOnlyList<string?[]> rows = await server.QueryAsync("SELECT customer_id, id, total FROM s.orders");
        HashSet<string> expected = [.. rows.Select(row => string.Join(' ', row))];
        await RealTime.UntilAsync(async () => expected.SetEquals(await OrdersAsync(customers)), () => last.Output);
    }

    private static string Transaction(int step)
    {
        string change = (step % 3) switch
        {
            0 => "DELETE FROM s.orders",
            1 => "UPDATE s.orders SET total = total + 0.5",
            _ => $"UPDATE s.orders SET customer_id = (customer_id + 1) % {Customers}",
        };
        return $"BEGIN; INSERT s.orders VALUES (-{step}, {step % Customers}, 1); {change} WHERE id = {step}; COMMIT;";
    }

    private static async Task<IEnumerable<string>> OrdersAsync(IEntities<Dictionary<long, decimal>> customers)
    {
        Dictionary<long, decimal>?[] states =
            await Task.WhenAll(Enumerable.Range(0, Customers).Select(id => customers.GetStateAsync($"{id}")));
        return from state in states.Index()
               from order in state.Item ?? []
               select FormattableString.Invariant($"{state.Index} {order.Key} {order.Value}");
    }

    private static ToolProcess Start(LocalServer server, App store)
    {
        string project = Path.GetFullPath("../../..", AppContext.BaseDirectory);
        string output = Path.GetRelativePath(project, AppContext.BaseDirectory);
        return ToolProcess.Start(
            Path.Combine(project, "../../samples/OrdersToActors", output, "OrdersToActors"),
            [
                $"--ConnectionStrings:shop={server.ConnectionString};Database=s", $"--etcd={store.Etcd}",
                "--ActorOrchestrator:shop:SessionTtl=3s", "--ActorOrchestrator:default:SessionTtl=3s",
            ]);
    }
}

using System.Collections.Concurrent;
using System.Text.Json;

namespace ActorOrchestrator.Deployment.Tests.Shop;

/// <summary>
/// Goal: samples/Shop keeps its money, its read model and its erasures through kills, a rollback and a restore.
/// Method: three processes on etcd and PostgreSQL, each replaced by a kill while customers buy.
/// </summary>
[Trait(Tier.Name, Tier.Alone)]
public sealed class ShopTests
{
    private const int VoucherCents = 100;
    private const int MaxOrdersOfBuyer = 100;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentQueue<string> _orders = new();
    private int _customers;

    [Fact]
    public async Task The_shop_survives_a_version_that_splits_the_name_its_rollback_and_a_restore()
    {
        await using var site = new ShopSite(
            await PostgreSqlProcess.StartAsync(Directory.CreateTempSubdirectory("ao-postgres-")),
            Directory.CreateTempSubdirectory("ao-shop-"));
        await site.StartEtcdAsync("data");
        await DeployAsync(site, "Shop");

        await BuyDuringAsync(site, DeployAsync(site, "ShopVersion2"));
        string[] erased = [.. _orders.Where((_, index) => index % 2 == 0)];
        await Task.WhenAll(erased.Select(order => RenameAsync(site, order, "Erased-first Erased-last")));
        await BuyDuringAsync(site, DeployAsync(site, "Shop"));
        await Task.WhenAll(erased.Select(order => site.SendAsync(HttpMethod.Delete, $"/admin/orders/{order}")));
        await AssertConsistentAsync(site, erased);

        // What follows the backup moves no money, because the provider's books are not restored.
        await site.AoAsync("store", "snapshot", "save", site.PathOf("backup"));
        string[] lost = [await OrderAsync(site, "lost", seats: 5)];
        await RenameAsync(site, _orders.Except(erased).First(), "Lost name");
        _orders.Enqueue(lost[0]);
        await AssertConsistentAsync(site, erased);
        await site.KillAllAsync();
        await site.AoAsync(
            "store", "snapshot", "restore", site.PathOf("backup"), "--data-dir", site.PathOf("restored"),
            "--bump-revision", "0");
        await site.StartEtcdAsync("restored");
        await DeployAsync(site, "Shop");

        await AssertConsistentAsync(site, [.. erased, .. lost]);
    }

    private async Task DeployAsync(ShopSite site, string program)
    {
        for (int replica = 0; replica < ShopSite.Replicas; replica++)
        {
            await site.ReplaceAsync(replica, program);

            // The next kill waits until the entities answer again.
            string number = $"{program}-{replica}-{_customers}";
            await site.SendAsync(HttpMethod.Put, $"/wallets/ready/deposits/{number}", new { cents = 0 });
        }
    }

    private static Task<string> RenameAsync(ShopSite site, string order, string name) =>
        site.SendAsync(HttpMethod.Put, $"/orders/{order}/name", new { name });

    private static async Task<string> OrderAsync(ShopSite site, string customer, int seats, int firstSeat = 1)
    {
        foreach (int seat in Enumerable.Range(firstSeat, seats))
        {
            await site.SendAsync(HttpMethod.Put, $"/carts/{customer}/seats/{seat}", new { show = "gig", seat });
        }

        string order =
            await site.SendAsync(HttpMethod.Put, $"/carts/{customer}/checkouts/1", new { name = $"Ann {customer}" });
        return order.Trim('"');
    }

    private static long CentsOf(IEnumerable<JsonElement> states) =>
        states.Sum(one => one.GetProperty("cents").GetInt64());

    private static string StepOf(JsonElement order) => $"{order.GetProperty("step")}";

    // A fifth of the cards are declined, and some seats are wanted twice.
    private async Task BuyDuringAsync(ShopSite site, Task deploy)
    {
        await Task.WhenAll(Enumerable.Range(0, 2).Select(async _ =>
        {
            for (int own = 0; own < 10 || (own < MaxOrdersOfBuyer && !deploy.IsCompleted); own++)
            {
                int number = Interlocked.Increment(ref _customers);
                _orders.Enqueue(await OrderAsync(site, $"c{number}", 1 + (number % 5), 1 + (number * 4 % 490)));
                await site.QueryAsync(
                    $"""INSERT INTO "Vouchers" VALUES ('{number}', 'w{number % 7}', {VoucherCents}, false)""");
            }
        }).Append(deploy));
        await RealTime.UntilAsync(
            async () => (await site.StatesAsync("orders")).Values.Count(IsFinished) == _orders.Count, () => site.Logs,
            every: Poll);

        static bool IsFinished(JsonElement order) => StepOf(order) is "Paid" or "SoldOut" or "Cancelled";
    }

    private async Task AssertConsistentAsync(ShopSite site, string[] gone)
    {
        string differences = "";
        await RealTime.UntilAsync(
            async () => (differences = string.Join(", ", await FindDifferencesAsync(site, gone))) is "",
            () => $"{differences}\n{site.Logs}", every: Poll);

        Dictionary<string, string> stored = await site.ReadAsync("/shop/");
        Assert.Contains(stored, key => key.Value.Contains("Ann c", StringComparison.Ordinal));
        Assert.DoesNotContain(stored, key => key.Value.Contains("Erased-", StringComparison.Ordinal));
    }

    private async Task<IEnumerable<string>> FindDifferencesAsync(ShopSite site, string[] gone)
    {
        Dictionary<string, JsonElement> orders = await site.StatesAsync("orders");
        Dictionary<string, JsonElement> payments = await site.StatesAsync("payments");
        List<string> charged =
            await site.QueryAsync("""SELECT "Id" || ' ' || "Cents" FROM "Charges" WHERE "Cents" > 0""");
        List<string> rows = await site.QueryAsync(
            """SELECT concat_ws(' ', "Id", "Name", "Step", "Cents") FROM "Orders" WHERE "Name" IS NOT NULL""");
        JsonElement sold = (await site.StatesAsync("shows"))["gig"].GetProperty("sold");
        Dictionary<string, bool> holds = new(StringComparer.Ordinal)
        {
            ["orders"] = AreSame(orders.Keys, _orders.Except(gone)),
            ["rows"] = AreSame(rows, orders.Select(one =>
                $"{one.Key} {one.Value.GetProperty("name")} {StepOf(one.Value)} {CentsOf([one.Value])}")),
            ["charges"] = AreSame(charged, payments.Select(one => $"{one.Key} {CentsOf([one.Value])}")),
            ["paid"] = AreSame(payments.Keys.Except(gone), orders.Keys.Where(id => StepOf(orders[id]) is "Paid")),
            ["seats"] = sold.GetPropertyCount() * 2_500 == CentsOf(payments.Values),
            ["vouchers"] = CentsOf((await site.StatesAsync("wallets")).Values) == _customers * VoucherCents,
        };
        return holds.Where(rule => !rule.Value).Select(rule => rule.Key);

        static bool AreSame(IEnumerable<string> left, IEnumerable<string> right) =>
            left.ToHashSet(StringComparer.Ordinal).SetEquals(right);
    }
}

using ActorOrchestrator;
using ActorOrchestrator.Testing;
using Akka.TestKit.Xunit2;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Shop.Tests;

public sealed class ShopTests() : TestKit("akka.test.single-expect-default = 30s, akka.loglevel = OFF"), IAsyncLifetime
{
    private readonly string _file = Path.GetTempFileName();
    private readonly Provider _provider = new();
    private TestHosts _host = null!;

    private IEntities<Order> Orders => _host.Entities<Order>();

    public async Task InitializeAsync()
    {
        await using ShopDb db = OpenDatabase();
        await db.Database.EnsureCreatedAsync();
        _host = await TestHosts.StartOneAsync(
            Sys, o => o.AddShop(),
            services => services.AddSingleton<IPaymentProvider>(_provider).AddScoped(_ => OpenDatabase()));
    }

    public async Task DisposeAsync()
    {
        await _host.DisposeAsync();
        Array.ForEach([_file, $"{_file}-wal", $"{_file}-shm"], File.Delete);
    }

    [Fact]
    public async Task A_watcher_sees_the_order_paid_and_its_seat_is_not_sold_again()
    {
        string first = await OrderAsync("Ann Kim", seat: 1);

        Assert.Equal(OrderStep.Paid, await LastStepAsync(first));
        Assert.Equal(OrderStep.SoldOut, await LastStepAsync(await OrderAsync("Bob Fox", seat: 1)));

        Task<OrderStep?> LastStepAsync(string order) => Orders[order].WatchAsync().Select(change => change.State?.Step)
            .FirstAsync(step => step >= OrderStep.Paid).AsTask().WaitAsync(_host.Timeout, _host.Time);
    }

    [Fact]
    public async Task An_order_whose_payment_keeps_failing_is_cancelled_and_refunded_at_its_deadline()
    {
        _provider.LosesAnswers = true;
        string order = await OrderAsync("Ann Kim", seat: 1);

        await _host.AdvanceCalendarAsync(TimeSpan.FromSeconds(123));

        Assert.Equal((OrderStep.Cancelled, 0), ((await Orders[order].GetStateAsync())!.Step, _provider.Cents));
        Assert.Empty((await _host.Entities<Show>()["gig"].GetStateAsync())!.Sold);
    }

    [Fact]
    public async Task A_cart_expires()
    {
        IEntity<Cart> cart = _host.Entities<Cart>()["ann"];
        await cart.CallAsync(new Pick("gig", 1));

        await _host.AdvanceCalendarAsync(TimeSpan.FromMinutes(15));

        Assert.Null(await cart.CallAsync(new Checkout("Ann Kim")));
    }

    [Fact]
    public async Task An_apology_reaches_more_wallets_than_one_handler_can()
    {
        string[] wallets = [.. Enumerable.Range(0, 100).Select(number => $"{number}")];
        await _host.Entities<Show>()["gig"].CallAsync(new Apologize(wallets, Cents: 5));

        await _host.AdvanceCalendarAsync(TimeSpan.Zero);

        Assert.Equal(100, await _host.Entities<Wallet>().ReadAllAsync().CountAsync(one => one.State!.Cents == 5));
    }

    [Fact]
    public async Task The_list_has_an_order_until_it_is_erased()
    {
        await using ShopDb db = OpenDatabase();
        string order = await OrderAsync("Ann Kim", seat: 1);
        await _host.UntilAsync(() => db.Orders.AnyAsync(row => row.Name == "Ann Kim" && row.Step == "Paid"));

        Assert.True(await Orders[order].EraseAsync());

        await _host.UntilAsync(() => db.Orders.AllAsync(row => row.Name == null));
    }

    [Fact]
    public async Task A_voucher_whose_row_was_not_marked_is_not_deposited_again()
    {
        await using ShopDb db = OpenDatabase();
        db.Add(new Voucher("v1", "ann", 500));
        await db.SaveChangesAsync();
        await _host.AdvanceCalendarAsync(TimeSpan.FromSeconds(5));

        await db.Vouchers.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsSent, false));
        await _host.AdvanceCalendarAsync(TimeSpan.FromSeconds(5));

        Assert.True(await db.Vouchers.AllAsync(row => row.IsSent));
        Assert.Equal(new Wallet(500), await _host.Entities<Wallet>()["ann"].GetStateAsync());
    }

    private ShopDb OpenDatabase() =>
        new(new DbContextOptionsBuilder<ShopDb>().UseSqlite($"Data Source={_file};Pooling=False").Options);

    private async Task<string> OrderAsync(string name, int seat)
    {
        IEntity<Cart> cart = _host.Entities<Cart>()[name];
        await cart.CallAsync(new Pick("gig", seat));
        return (await cart.CallAsync(new Checkout(name)))!;
    }

    private sealed class Provider : IPaymentProvider
    {
        public bool LosesAnswers { get; set; }

        public long Cents { get; private set; }

        public Task ChargeAsync(string order, long cents, CancellationToken cancel)
        {
            Cents = cents;
            return LosesAnswers ? throw new TimeoutException() : Task.CompletedTask;
        }

        public Task RefundAsync(string order, CancellationToken cancel)
        {
            Cents = 0;
            return Task.CompletedTask;
        }
    }
}

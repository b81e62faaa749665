using ActorOrchestrator;
using ActorOrchestrator.Testing;
using Akka.TestKit.Xunit2;
using Microsoft.AspNetCore.Mvc.Testing;

namespace Cart_Service.Tests;

public sealed class CartActorTests() : TestKit("akka.test.single-expect-default = 30s")
{
    [Fact]
    public async Task A_cart_keeps_its_items_until_it_was_unused_for_30_days()
    {
        await using TestHosts host =
            await TestHosts.StartOneAsync(Sys, o => o.AddEntities<CartActor, CartState>("carts"));
        IEntities<CartState> carts = host.Entities<CartState>();
        carts.RefOf("ann").Tell(new AddItem("tea"), TestActor);
        await ExpectMsgAsync(1);

        await host.AdvanceCalendarAsync(TimeSpan.FromDays(29)); // This also passivates the cart.
        Assert.Equal(2, await carts["ann"].CallAsync(new AddItem("milk")));

        await host.AdvanceCalendarAsync(TimeSpan.FromDays(31));
        Assert.Null(await carts["ann"].GetStateAsync());
    }

    [Fact]
    public async Task The_nightly_report_counts_the_carts()
    {
        await using TestHosts host = await TestHosts.StartOneAsync(
            Sys, o => o.AddEntities<CartActor, CartState>("carts").AddSchedule<CartReport>("report", "0 3 * * *"));
        await host.Entities<CartState>()["ann"].CallAsync(new AddItem("tea"));

        await EventFilter.Info(contains: "Open carts: 1")
            .ExpectOneAsync(() => host.AdvanceCalendarAsync(TimeSpan.FromDays(1)));
    }

    [Fact]
    public async Task A_request_that_is_repeated_after_a_crash_gets_its_first_reply()
    {
        await using TestHosts hosts = TestHosts.Of(prepare => new WebApplicationFactory<Program>()
            .WithWebHostBuilder(web => web.ConfigureServices(prepare)).Services);
        await hosts.StartAsync("a", "b");
        IEntities<CartState> carts = hosts.Entities<CartState>();
        await carts["ann"].CallAsync(new AddItem("tea"), id: "1");

        await hosts.KillAsync(await hosts.WhereIsAsync("ann"));

        Assert.Equal(2, await carts["ann"].CallAsync(new AddItem("milk"), id: "2"));
        Assert.Equal(1, await carts["ann"].CallAsync(new AddItem("tea"), id: "1"));
    }
}

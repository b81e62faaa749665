using ActorOrchestrator;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;

namespace Shop;

// A request that repeats its number is applied only once, so a client can retry after any failure.
internal static class Routes
{
    public static void MapWallets(RouteGroupBuilder wallet)
    {
        wallet.MapPut("/deposits/{number}", (string id, string number, Deposit deposit, IEntities<Wallet> wallets) =>
            wallets[id].CallAsync(deposit, id: $"deposit-{number}"));
        wallet.MapPut("/transfers/{number}", (string id, string number, Transfer transfer, IEntities<Wallet> wallets) =>
            wallets[id].CallAsync(transfer, id: $"transfer-{number}"));
        wallet.MapGet("", async (string id, IEntities<Wallet> wallets) => Found(await wallets[id].GetStateAsync()));
    }

    public static void MapCarts(RouteGroupBuilder cart)
    {
        cart.MapPut("/seats/{number}", async (string id, string number, Pick pick, IEntities<Cart> carts) =>
            pick is { Seat: >= 1 and <= Show.Seats, Show.Length: >= 1 and <= 64 }
                ? Results.Ok(await carts[id].CallAsync(pick, id: $"pick-{number}"))
                : Results.BadRequest($"A show has a name of up to 64 characters, and the seats 1 to {Show.Seats}."));
        cart.MapPut("/checkouts/{number}", async (string id, string number, Checkout checkout, IEntities<Cart> carts) =>
            Found(await carts[id].CallAsync(checkout, id: $"checkout-{number}")));
    }

    public static void MapOrders(RouteGroupBuilder order, CancellationToken stopping)
    {
        order.MapGet("/live", (string id, IEntities<Order> orders, HttpContext http) =>
        {
            // The web server would wait for the open streams when it stops. A browser connects again by itself.
            http.Response.RegisterForDispose(stopping.Register(http.Abort));
            return TypedResults.ServerSentEvents(
                orders[id].WatchAsync(http.RequestAborted).Select(change => $"{change.State?.Step ?? OrderStep.None}"));
        });
        order.MapPut("/name", async (string id, Rename rename, IEntities<Order> orders) =>
            await orders[id].CallAsync(rename) ? Results.NoContent() : Results.NotFound());
    }

    public static void MapAdmin(RouteGroupBuilder admin)
    {
        admin.MapGet("/orders", (string? name, ShopDb db) => db.Orders
            .Where(row => row.Name != null && row.Name.Contains(name ?? ""))
            .OrderByDescending(row => row.Revision).Take(100).ToListAsync());

        // An unfinished order holds seats and may have been charged. Only its next step releases or refunds them.
        admin.MapDelete("/orders/{id}", async (string id, IEntities<Order> orders) =>
            await orders[id].GetStateAsync() is { Step: OrderStep.Reserving or OrderStep.Paying }
                ? Results.Conflict("The order is not finished.")
                : Results.Ok(await orders[id].EraseAsync()));

        // A real shop saves the voucher in the transaction that has caused it, such as a return.
        admin.MapPost("/vouchers", async (Voucher voucher, ShopDb db) =>
        {
            if (voucher is not { Cents: > 0, Id.Length: <= 64, Wallet.Length: >= 1 and <= 64, IsSent: false })
            {
                return Results.BadRequest("A voucher has cents, and an id and a wallet of up to 64 characters.");
            }

            db.Add(voucher);
            await db.SaveChangesAsync();
            return Results.Accepted();
        });
    }

    private static IResult Found(object? value) => value is null ? Results.NotFound() : Results.Ok(value);
}

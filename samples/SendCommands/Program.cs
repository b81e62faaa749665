using ActorOrchestrator;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

WebApplicationBuilder builder = WebApplication.CreateBuilder(args);
builder.Services.AddActorOrchestrator("shop", o => o
    .UseEtcd("http://127.0.0.1:2379")
    .AddReactor<Packer>(Shop.Prefix));
WebApplication app = builder.Build();

app.MapPut("/orders/{id}", async (string id, Order order, IOrchestrator shop) =>
    await shop.PutAsync(Shop.Orders, id, order) switch
    {
        WriteResult.Done => Results.NoContent(),
        var failure => Results.Problem($"{failure}", statusCode: 503),
    });

app.MapDelete("/orders/{id}", async (string id, IOrchestrator shop) =>
    await shop.DeleteAsync(Shop.Orders, id) is { IsDone: true } ? Results.NoContent() : Results.StatusCode(503));

app.MapPost("/orders/{id}/cancel", async (string id, IOrchestrator shop) =>
{
    WriteResult result = await shop.UpdateAsync(Shop.Orders, id, old => old.TryGet(out Order? order)
        ? order.IsPacked ? Patch.Abort("PACKED", "It is already packed.") : Patch.Delete
        : Patch.Abort("UNKNOWN", "There is no such order."));
    return result switch
    {
        WriteResult.Done => Results.NoContent(),
        WriteResult.Refused { Code: "PACKED" or "UNKNOWN" } refused => Results.Conflict(refused.Message),
        _ => Results.Problem($"{result}", statusCode: 503),
    };
});

app.Run();

internal sealed record Order(string Item, int Count, bool IsPacked = false);

internal static class Shop
{
    public static readonly KeyPrefix Prefix = KeyPrefix.Of("/shop/");

    public static readonly KeyFamily<string, Order> Orders =
        KeySchema.Under(Prefix).Family<string, Order>("order/{id}", Codec.Json<Order>());
}

// Packs whatever was ordered. Only the leader runs it.
internal sealed class Packer() : KeyReactor<string, Order>(Shop.Orders)
{
    protected override KeyResult Reconcile(string id, Order value, Snapshot snapshot, TickContext context) =>
        value.IsPacked ? KeyResult.Done : KeyResult.Commit(PatchGroup.Named($"pack/{id}").Mutate(
            Shop.Orders, id, old => old.TryGet(out Order? order) ? Patch.Set(order with { IsPacked = true })
                : Patch.Ignore));
}

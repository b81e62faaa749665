using ActorOrchestrator;

namespace Cart_Service;

public sealed record CartState(List<string> Products);

public sealed record AddItem(string Product) : IEntityCommand<CartState, int>;

public sealed record Expire : IEntityCommand<CartState>;

// When a handler returns, its state, reply and reminders are committed together. If it throws, none of them is.
public sealed class CartActor : EntityActor<CartState>
{
    public CartActor(ILogger<CartActor> log)
        : base(new CartState([]))
    {
        On((AddItem item) =>
        {
            State.Products.Add(item.Product);
            Remind("expiry", new Expire(), Time.GetUtcNow().AddDays(30));
            return State.Products.Count;
        });

        On((Expire _) =>
        {
            log.LogInformation("The cart {Cart} has expired.", Id);
            Delete();
        });
    }
}

using ActorOrchestrator;

namespace Cart_Service;

public sealed record CartState(List<string> Products);

public sealed record AddItem(string Product);

public sealed record Expire;

// When a handler returns, its state, reply and reminders are committed together. If it throws, none of them is.
public sealed class CartActor : EntityActor<CartState>
{
    public CartActor(ILogger<CartActor> log)
        : base(new CartState([]))
    {
        Command<AddItem, int>(item =>
        {
            State.Products.Add(item.Product);
            Schedule("expiry", new Expire(), Time.GetUtcNow().AddDays(30));
            return State.Products.Count;
        });

        Command<Expire>(_ =>
        {
            log.LogInformation("The cart {Cart} has expired.", Id);
            Delete();
        });
    }
}

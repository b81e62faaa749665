using System.Security.Cryptography;
using ActorOrchestrator;

namespace Shop;

internal sealed record Cart(string Show, int[] Seats);

/// <summary>The reply is the number of seats in the cart.</summary>
internal sealed record Pick(string Show, int Seat) : IEntityCommand<Cart, int>;

/// <summary>The reply is the id of the order, or null for an empty cart.</summary>
internal sealed record Checkout(string Name) : IEntityCommand<Cart, string?>;

internal sealed record Expire : IEntityCommand<Cart>;

internal sealed class CartActor : EntityActor<Cart>
{
    public CartActor()
        : base(new Cart("", []))
    {
        On((Pick pick) =>
        {
            int[] others = pick.Show.Equals(State.Show, StringComparison.Ordinal) ? State.Seats : [];
            State = new Cart(pick.Show, [.. others.Union([pick.Seat])]);
            Remind("expiry", new Expire(), Time.GetUtcNow().AddMinutes(15));
            return State.Seats.Length;
        });

        On<Checkout, string?>(checkout =>
        {
            if (State.Seats is [])
            {
                return null;
            }

            string order = RandomNumberGenerator.GetHexString(32, lowercase: true);
            To<Order>(order).Send(new Place(checkout.Name, State.Show, State.Seats));
            Delete();
            return order;
        });

        On<Expire>(_ => Delete());
    }
}

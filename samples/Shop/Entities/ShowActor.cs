using ActorOrchestrator;

namespace Shop;

/// <param name="Sold">The order of each seat that is taken.</param>
internal sealed record Show(Dictionary<int, string> Sold)
{
    public const int Seats = 500;
    public const long CentsPerSeat = 2_500;
}

internal sealed record Reserve(string Order, int[] Seats) : IEntityCommand<Show>;

internal sealed record Release(string Order) : IEntityCommand<Show>;

/// <summary>Gives each wallet a credit, such as for a show that has begun late.</summary>
internal sealed record Apologize(string[] Wallets, long Cents) : IEntityCommand<Show>;

internal sealed class ShowActor : EntityActor<Show>
{
    public ShowActor()
        : base(new Show([]))
    {
        On((Reserve reserve) =>
        {
            if (reserve.Seats.Any(State.Sold.ContainsKey))
            {
                To<Order>(reserve.Order).Send(new Finish(OrderStep.SoldOut));
                return;
            }

            Array.ForEach(reserve.Seats, seat => State.Sold[seat] = reserve.Order);
            To<Order>(reserve.Order).Send(new Reserved(reserve.Seats.Length * Show.CentsPerSeat));
        });

        On<Release>(release => State = new Show(
            State.Sold.Where(seat => !seat.Value.Equals(release.Order, StringComparison.Ordinal)).ToDictionary()));

        On((Apologize apology) =>
        {
            foreach (string wallet in apology.Wallets.Take(19))
            {
                To<Wallet>(wallet).Send(new Deposit(apology.Cents));
            }

            if (apology.Wallets.Length > 19)
            {
                To<Show>(Id).Send(apology with { Wallets = apology.Wallets[19..] });
            }
        });
    }
}

using ActorOrchestrator;

namespace Shop;

internal enum OrderStep { None, Reserving, Paying, Paid, SoldOut, Cancelled }

internal sealed record Place(string Name, string Show, int[] Seats) : IEntityCommand<Order>;

internal sealed record Reserved(long Cents) : IEntityCommand<Order>;

internal sealed record Finish(OrderStep Step) : IEntityCommand<Order>;

internal sealed record Cancel : IEntityCommand<Order>;

internal sealed record Rename(string Name) : IEntityCommand<Order, bool>;

// Each step commits together with the command for the next one, so a crash neither loses nor repeats a step.
internal sealed class OrderActor : EntityActor<Order>
{
    public OrderActor()
        : base(new Order(OrderStep.None, "", []))
    {
        On((Place place) =>
        {
            State = new Order(OrderStep.Reserving, place.Show, place.Seats) { Name = place.Name };
            To<Show>(place.Show).Send(new Reserve(Id, place.Seats));
        });

        On((Reserved reserved) =>
        {
            State = State with { Step = OrderStep.Paying, Cents = reserved.Cents };
            To<Payment>(Id).Send(new Charge(reserved.Cents), Time.GetUtcNow().AddMinutes(2), onFailure: new Cancel());
        });

        On<Finish>(finish => State = State with { Step = finish.Step });

        // An attempt that has failed may still have charged the card.
        On((Cancel _) =>
        {
            State = State with { Step = OrderStep.Cancelled };
            To<Show>(State.Show).Send(new Release(Id));
            To<Payment>(Id).Send(new Refund());
        });

        On((Rename rename) =>
        {
            if (State.Step is not OrderStep.None)
            {
                State = State with { Name = rename.Name };
            }

            return State.Step is not OrderStep.None;
        });
    }
}

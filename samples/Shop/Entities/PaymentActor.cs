using ActorOrchestrator;

namespace Shop;

internal sealed record Payment(long Cents, int Attempts);

internal sealed record Charge(long Cents) : IEntityCommand<Payment>;

internal sealed record Refund : IEntityCommand<Payment>;

// It has the id of its order. While it retries, the order remains free for other commands.
internal sealed class PaymentActor : EntityActor<Payment>
{
    public PaymentActor(IPaymentProvider provider)
        : base(new Payment(0, 0))
    {
        On(async (Charge charge) =>
        {
            await provider.ChargeAsync(Id, charge.Cents, CancellationToken);
            State = new Payment(charge.Cents, Attempt);
            To<Order>(Id).Send(new Finish(OrderStep.Paid));
        });

        On((Refund _) => provider.RefundAsync(Id, CancellationToken));
    }
}

/// <summary>A handler can run again, so both methods are idempotent for an order.</summary>
internal interface IPaymentProvider
{
    /// <exception cref="PermanentFailureException">The card is declined.</exception>
    Task ChargeAsync(string order, long cents, CancellationToken cancel);

    Task RefundAsync(string order, CancellationToken cancel);
}

using ActorOrchestrator;

namespace Shop;

internal sealed record Wallet(long Cents);

internal sealed record Deposit(long Cents) : IEntityCommand<Wallet, long>;

internal sealed record Transfer(string To, long Cents) : IEntityCommand<Wallet, bool>;

internal sealed class WalletActor : EntityActor<Wallet>
{
    public WalletActor()
        : base(new Wallet(0))
    {
        On((Deposit deposit) =>
        {
            ArgumentOutOfRangeException.ThrowIfNegative(deposit.Cents, nameof(deposit));
            State = new Wallet(State.Cents + deposit.Cents);
            return State.Cents;
        });

        On((Transfer transfer) =>
        {
            if (transfer.Cents < 0 || transfer.Cents > State.Cents)
            {
                return false;
            }

            State = new Wallet(State.Cents - transfer.Cents);
            To<Wallet>(transfer.To).Send(new Deposit(transfer.Cents));
            return true;
        });
    }
}

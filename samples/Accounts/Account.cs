using ActorOrchestrator;

namespace Accounts;

internal sealed record Balance(long Cents);

internal sealed record Deposit(long Cents);

internal sealed record Transfer(string To, long Cents);

internal sealed record Fee(long Cents);

internal sealed class Account : EntityActor<Balance>
{
    public Account()
        : base(new Balance(0))
    {
        Command<Deposit, long>(deposit =>
        {
            ArgumentOutOfRangeException.ThrowIfNegative(deposit.Cents, nameof(deposit));
            State = new Balance(State.Cents + deposit.Cents);
            return State.Cents;
        });

        Command<Transfer, bool>(transfer =>
        {
            if (transfer.Cents < 0 || transfer.Cents > State.Cents)
            {
                return false;
            }

            State = new Balance(State.Cents - transfer.Cents);
            Send("accounts", transfer.To, new Deposit(transfer.Cents));
            return true;
        });

        Command<Fee>(fee =>
        {
            State = new Balance(State.Cents - fee.Cents);
            Schedule("fee", fee, Time.GetUtcNow().AddMonths(1));
        });
    }
}

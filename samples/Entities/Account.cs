using ActorOrchestrator;

namespace Entities;

internal sealed record Balance(long Cents);

internal sealed record Deposit(long Cents);

internal sealed record Transfer(string To, long Cents);

internal sealed class Account : EntityActor<Balance>
{
    public Account()
        : base(new Balance(0))
    {
        Command<Deposit, long>(deposit => (State = new(State.Cents + deposit.Cents)).Cents);
        Command<Transfer>(transfer =>
        {
            if (transfer.Cents < 0 || transfer.Cents > State.Cents)
            {
                throw new InvalidOperationException($"{Id} cannot pay {transfer.Cents} cents.");
            }

            State = new(State.Cents - transfer.Cents);
            Send("accounts", transfer.To, new Deposit(transfer.Cents));
        });
    }
}

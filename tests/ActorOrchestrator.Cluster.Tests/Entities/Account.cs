namespace ActorOrchestrator.Cluster.Tests.Entities;

/// <param name="Cents">May be negative.</param>
/// <param name="Commands">How many deposits and transfers were applied.</param>
internal readonly record struct Balance(long Cents, int Commands)
{
    public Balance Add(long cents) => new(Cents + cents, Commands + 1);
}

internal sealed record Deposit(long Cents);

internal sealed record Transfer(string To, long Cents);

/// <summary>Changes nothing. Its reply shows that the earlier commands of the account are committed.</summary>
internal sealed record Flush;

internal sealed class Account : EntityActor<Balance>
{
    public const string Kind = "accounts";

    // An exception leaves its id free, so a refusal must not depend on the state to have one outcome.
    private const long MaxTransfer = 80;

    public Account()
        : base(default)
    {
        Command<Flush, Balance>(_ => State);
        Command<Deposit>(deposit => State = State.Add(deposit.Cents));
        Command<Transfer, Balance>(transfer =>
        {
            State = State.Add(-transfer.Cents);
            Send(Kind, transfer.To, new Deposit(transfer.Cents));

            // The check is last, so that a refusal has something to roll back.
            return transfer.Cents <= MaxTransfer ? State : throw new InvalidOperationException("It is too large.");
        });
        RunAhead<Transfer>();
    }
}

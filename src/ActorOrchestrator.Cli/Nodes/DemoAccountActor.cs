namespace ActorOrchestrator.Cli.Nodes;

/// <summary>The entities of <c>--with dm,jobs</c>: accounts that pay each other once a second.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>Pay</c> from a member that starts, and as its own reminder; <c>Deposit</c> from accounts.
/// </para>
/// <para><b>Sends.</b> <c>Deposit</c>, in the commit that debits it.</para>
/// <para><b>Failure.</b> A handler that throws changes nothing, and is retried.</para>
/// </remarks>
internal sealed class DemoAccountActor : EntityActor<DemoAccountActor.Balance>
{
    public const string Kind = "accounts";
    public const int Count = 12;
    public const long OpeningCents = 1_000;

    private const int Partitions = 6;

    public DemoAccountActor()
        : base(new Balance(OpeningCents, Payments: 0))
    {
        Command<Deposit>(deposit => State = State with { Cents = State.Cents + deposit.Cents });
        Command<Pay>(pay =>
        {
            long cents = State.Cents / (pay.Number + 2);
            State = new Balance(State.Cents - cents, State.Payments + 1);
            Send(Kind, IdOf((pay.Number + State.Payments) % Count), new Deposit(cents));
            Schedule("pay", pay, Time.GetUtcNow().AddSeconds(1));
        });
    }

    public static void AddTo(OrchestratorOptions options) =>
        options.AddEntities<DemoAccountActor, Balance>(Kind, accounts => accounts.Partitions = Partitions);

    /// <summary>Every member does this: another payment only replaces the reminder.</summary>
    public static Task StartPaymentsAsync(IEntities<Balance> accounts, CancellationToken stop) => Task.WhenAll(
        Enumerable.Range(0, Count).Select(number => CounterJobs.RepeatIfLostAsync(
            () => accounts.EnqueueAsync(IdOf(number), new Pay(number), cancel: stop))));

    private static string IdOf(long number) => FormattableString.Invariant($"a{number + 1:00}");

    public sealed record Balance(long Cents, long Payments);

    public sealed record Pay(int Number);

    public sealed record Deposit(long Cents);
}

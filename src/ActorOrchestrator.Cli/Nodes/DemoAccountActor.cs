namespace ActorOrchestrator.Cli.Nodes;

/// <summary>The entities of <c>--with dm,jobs</c>: accounts that pay each other once a second.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>DemoPay</c> from a member that starts, and as its own reminder; <c>DemoDeposit</c> from
/// accounts.</para>
/// <para><b>Sends.</b> <c>DemoDeposit</c>, in the commit that debits it.</para>
/// <para><b>Failure.</b> A handler that throws changes nothing, and is retried.</para>
/// </remarks>
internal sealed class DemoAccountActor : EntityActor<DemoBalance>
{
    public const string Kind = "accounts";
    public const int Count = 12;
    public const long OpeningCents = 1_000;

    private const int Partitions = 6;

    public DemoAccountActor()
        : base(new DemoBalance(OpeningCents, Payments: 0))
    {
        Command<DemoDeposit>(deposit => State = State with { Cents = State.Cents + deposit.Cents });
        Command<DemoPay>(pay =>
        {
            long cents = State.Cents / (pay.Number + 2);
            State = new DemoBalance(State.Cents - cents, State.Payments + 1);
            Send(Kind, IdOf((pay.Number + State.Payments) % Count), new DemoDeposit(cents));
            Schedule("pay", pay, Time.GetUtcNow().AddSeconds(1));
        });
    }

    public static void AddTo(OrchestratorOptions options) =>
        options.AddEntities<DemoAccountActor, DemoBalance>(Kind, accounts => accounts.Partitions = Partitions);

    /// <summary>Every member does this: another payment only replaces the reminder.</summary>
    public static Task StartPaymentsAsync(IEntities<DemoBalance> accounts, CancellationToken stop) => Task.WhenAll(
        Enumerable.Range(0, Count).Select(number => CounterJobs.RetryAsync(
            () => accounts.EnqueueAsync(IdOf(number), new DemoPay(number), cancel: stop))));

    private static string IdOf(long number) => FormattableString.Invariant($"a{number + 1:00}");
}

internal sealed record DemoBalance(long Cents, long Payments);

internal sealed record DemoPay(int Number);

internal sealed record DemoDeposit(long Cents);

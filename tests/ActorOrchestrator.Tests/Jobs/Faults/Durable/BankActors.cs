using Akka.Actor;

namespace ActorOrchestrator.Tests.Jobs.Faults.Durable;

/// <summary>Its number determines everything else, so that any process can repeat it.</summary>
internal sealed record Transfer(long Number, string From, string To, long Cents)
{
    public static Transfer Of(long number)
    {
        // Now and then an account pays itself, so that one save deletes from and adds to the same inbox.
        var random = new Random((int)number);
        return new Transfer(number, Account(), Account(), random.Next(1, 1_000));

        string Account() => BankService.Accounts[random.Next(BankService.Accounts.Length)];
    }
}

internal sealed record Credit(long Number, long Cents);

/// <summary>The command of one run of the schedule.</summary>
internal sealed record Tick(long DueSecond);

/// <summary>A checkpoint. It names only the last command, because etcd's history has all earlier checkpoints.</summary>
/// <param name="Sequence">Counts the commands that the job has applied.</param>
/// <param name="Number">The number of a transfer, or the second of a tick.</param>
/// <param name="Cents">What that command has added to the balance.</param>
internal sealed record Posting(long Sequence, long Number, long Cents, long Balance)
{
    public static readonly Posting None = new(0, 0, 0, 0);

    public Posting Next(long number, long cents) => new(Sequence + 1, number, cents, Balance + cents);
}

/// <summary>An account, or the ledger of the schedule. It does nothing to recognize a repeated command.</summary>
internal sealed class AccountActor : ReceiveActor
{
    private readonly IJob<int, Posting> _job;
    private Posting _last;

    public AccountActor(IJob<int, Posting> job)
    {
        (_job, _last) = (job, job.Checkpoint ?? Posting.None);
        Receive<Delivery<Transfer>>(delivery =>
        {
            Transfer transfer = delivery.Message;
            var credit = new Credit(transfer.Number, transfer.Cents);
            JobChanges changes = new JobChanges().Acknowledge(delivery).Enqueue(BankService.Kind, transfer.To, credit);
            Post(transfer.Number, -transfer.Cents, changes);
        });
        Receive<Delivery<Credit>>(delivery =>
            Post(delivery.Message.Number, delivery.Message.Cents, new JobChanges().Acknowledge(delivery)));
        Receive<Delivery<Tick>>(delivery =>
            Post(delivery.Message.DueSecond, cents: 0, new JobChanges().Acknowledge(delivery)));
    }

    private void Post(long number, long cents, JobChanges changes) =>
        RunTask(() => _job.SaveAsync(_last = _last.Next(number, cents), changes));
}

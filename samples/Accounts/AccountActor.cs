using ActorOrchestrator;
using Akka.Actor;

namespace Accounts;

internal sealed record Account(string Owner);

internal sealed record Deposit(long Cents);

internal sealed record Transfer(string To, long Cents);

internal sealed record Fee(long Cents);

/// <summary>One account. Its checkpoint is its balance.</summary>
internal sealed class AccountActor : ReceiveActor
{
    public AccountActor(IJob<Account, long> job)
    {
        long balance = job.Checkpoint;

        ReceiveAsync<Delivery<Deposit>>(d => job.SaveAsync(balance += d.Message.Cents, acknowledge: d));

        ReceiveAsync<Delivery<Transfer>>(d => job.SaveAsync(balance -= d.Message.Cents, new JobChanges()
            .Acknowledge(d)
            .Enqueue("accounts", d.Message.To, new Deposit(d.Message.Cents))));

        ReceiveAsync<Delivery<Fee>>(d => job.SaveAsync(balance -= d.Message.Cents, new JobChanges()
            .Acknowledge(d)
            .Schedule("fee", d.Message, d.DueAt!.Value.AddMonths(1))));
    }
}

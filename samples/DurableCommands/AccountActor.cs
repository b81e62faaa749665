using ActorOrchestrator;
using Akka.Actor;

namespace DurableCommands;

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

        ReceiveAsync<Delivery<Transfer>>(async d =>
        {
            try
            {
                await job.SaveAsync(balance - d.Message.Cents, new JobChanges { ContinueOnRefusal = true }
                    .Acknowledge(d)
                    .Enqueue("accounts", d.Message.To, new Deposit(d.Message.Cents)));
                balance -= d.Message.Cents;
            }
            catch (JobException refusal) when (refusal.Code is JobException.NotFoundCode)
            {
                await job.AcknowledgeAsync(d); // There is no such account, so nothing is transferred.
            }
        });

        ReceiveAsync<Delivery<Fee>>(d => job.SaveAsync(balance -= d.Message.Cents, new JobChanges()
            .Acknowledge(d)
            .Schedule("fee", d.Message, d.DueAt!.Value.AddMonths(1))));
    }
}

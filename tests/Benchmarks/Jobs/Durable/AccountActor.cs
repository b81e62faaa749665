using ActorOrchestrator;
using Akka.Actor;

namespace Benchmarks.Jobs.Durable;

internal sealed record Deposit(int Amount);

/// <summary>Saves its balance with the acknowledgement of each command.</summary>
internal sealed class AccountActor : ReceiveActor
{
    public AccountActor(IJob<int, long> job, SemaphoreSlim applied)
    {
        long balance = job.Checkpoint;
        ReceiveAsync<Delivery<Deposit>>(async delivery =>
        {
            balance += delivery.Message.Amount;
            await job.SaveAsync(balance, acknowledge: delivery);
            applied.Release();
        });
    }
}

using System.Collections.Concurrent;
using ActorOrchestrator;
using Akka.Actor;

namespace Benchmarks.Jobs.Durable;

/// <summary>Lets the benchmark decide when an account handles a command, so that a backlog keeps its size.</summary>
internal sealed class AccountGates
{
    /// <summary>For each account, the commands that it may handle.</summary>
    public ImmutableArray<SemaphoreSlim> Permits { get; } =
        [.. Enumerable.Range(0, CommandLoad.Accounts).Select(_ => new SemaphoreSlim(0))];

    public SemaphoreSlim Applied { get; } = new(0);

    /// <summary>For each account, the member on which it last received a command.</summary>
    public ConcurrentDictionary<int, string> Receivers { get; } = new();
}

/// <summary>An <see cref="AccountActor"/> that waits for a permit before each save.</summary>
internal sealed class GatedAccountActor : ReceiveActor
{
    public GatedAccountActor(IJob<int, long> job, AccountGates gates)
    {
        long balance = job.Checkpoint;
        ReceiveAsync<Delivery<Deposit>>(async delivery =>
        {
            gates.Receivers[job.Value] = job.MemberId;
            Task permit = gates.Permits[job.Value].WaitAsync(job.Stopping);
            await permit.ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            if (permit.IsCompletedSuccessfully)
            {
                balance += delivery.Message.Amount;
                await job.SaveAsync(balance, acknowledge: delivery);
                gates.Applied.Release();
            }
        });
    }
}

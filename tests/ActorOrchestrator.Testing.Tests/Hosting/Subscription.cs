using Akka.Actor;

namespace ActorOrchestrator.Testing.Tests.Hosting;

internal sealed record Subscribe(long Cents);

internal sealed record Renew(long Cents);

internal sealed record Bill(long Cents);

/// <summary>Sends a bill every 30 days. Its checkpoint is the sum of its bills.</summary>
internal sealed class Subscription : ReceiveActor
{
    public Subscription(IJob<string, long> job)
    {
        long billed = job.Checkpoint;
        Receive<Delivery<Subscribe>>(d => RunTask(() => BillAsync(d, d.Message.Cents)));
        Receive<Delivery<Renew>>(d => RunTask(() => BillAsync(d, d.Message.Cents)));
        Receive<Delivery<string>>(_ => { });

        Task BillAsync(IDelivery delivery, long cents)
        {
            billed += cents;
            ArgumentOutOfRangeException.ThrowIfNegative(cents);
            return job.SaveAsync(billed, new JobChanges()
                .Acknowledge(delivery)
                .Enqueue("ledgers", "main", new Bill(cents))
                .Schedule("renew", new Renew(cents), job.Time.GetUtcNow().AddDays(30)));
        }
    }
}

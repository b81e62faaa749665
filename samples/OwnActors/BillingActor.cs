using ActorOrchestrator;
using Akka.Actor;

namespace OwnActors;

internal sealed record Invoice(string Number, long Cents);

internal sealed record Booked(string Number, string Member);

/// <summary>Books the invoices of all processes, one at a time.</summary>
internal sealed class BillingActor : ReceiveActor
{
    public BillingActor(IJob job, Database database)
    {
        ReceiveAsync<Invoice>(async invoice =>
        {
            await database.WriteAsync("billing", $"{invoice}", job.Token, job.Lost);
            Sender.Tell(new Booked(invoice.Number, job.MemberId));
        });
    }
}

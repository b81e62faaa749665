using ActorOrchestrator;
using Akka.Actor;

namespace DurableCommands;

internal sealed record SearchIndex(string Name);

internal sealed record IndexRows(string Tenant, long From, long To);

/// <summary>The worker of one search index, which gets the rows that the importers publish.</summary>
internal sealed class IndexerActor : ReceiveActor
{
    public IndexerActor(IJob<SearchIndex> job)
    {
        ReceiveAsync<Delivery<IndexRows>>(async d =>
        {
            IndexRows rows = d.Message;
            Console.WriteLine($"{job.Value.Name} indexes rows {rows.From} to {rows.To} of {rows.Tenant}");
            await job.AcknowledgeAsync(d);
        });
    }
}

using ActorOrchestrator;
using Akka.Actor;

namespace DurableCommands;

internal sealed record Tenant(string Name);

internal sealed record Progress(long Imported = 0, long Published = 0);

internal sealed record Import(int Rows);

internal sealed record Publish(string Index);

internal sealed record DailyImport(int Rows);

/// <summary>The worker of one tenant. Its checkpoint says how many rows it has imported and published.</summary>
internal sealed class ImporterActor : ReceiveActor
{
    public ImporterActor(IJob<Tenant, Progress> job)
    {
        Progress at = job.Checkpoint ?? new Progress();

        ReceiveAsync<Delivery<Import>>(async d =>
        {
            await ImportAsync(d.Message.Rows, d.CancellationToken);
            await job.SaveAsync(at, acknowledge: d);
        });

        ReceiveAsync<Delivery<Publish>>(async d =>
        {
            try
            {
                Progress published = at with { Published = at.Imported };
                await job.SaveAsync(published, new JobChanges { ContinueOnRefusal = true }
                    .Acknowledge(d)
                    .Enqueue("indexers", d.Message.Index, new IndexRows(job.Id, at.Published, at.Imported)));
                at = published;
            }
            catch (JobException refusal) when (refusal.Code is JobException.NotFoundCode)
            {
                await job.AcknowledgeAsync(d); // There is no such index, so nothing is published.
            }
        });

        ReceiveAsync<Delivery<DailyImport>>(async d =>
        {
            await ImportAsync(d.Message.Rows, d.CancellationToken);
            await job.SaveAsync(at, new JobChanges()
                .Acknowledge(d)
                .Schedule("daily", d.Message, d.DueAt!.Value.AddDays(1)));
        });

        async Task ImportAsync(int rows, CancellationToken cancel)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(100), job.Time, cancel); // Your work, which must be idempotent.
            at = at with { Imported = at.Imported + rows };
        }
    }
}

using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity delete</c>.</summary>
internal sealed class EntityDelete() : OneJobVerb(
    "delete", "Deletes an entity's state and reminders, without running its actor.",
    "ao entity delete accounts/ann --root /bank/")
{
    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        (string kind, string id) = NameOf(call.Arguments);
        EntityStoreClient entities = await FindEntitiesAsync(call, etcd, jobs, kind, stop);
        if (!await call.ConfirmAsync(ReportOf(kind, id, "preview", EntityRoutes.DeletionOf(kind, id)), stop))
        {
            return ExitCodes.Done;
        }

        string done = EntityRoutes.OutcomeOf(kind, id, await entities.Repairs.DeleteAsync(id, stop));
        return call.Print(ReportOf(kind, id, "done", done) with { Sentence = Line(done) });
    }
}

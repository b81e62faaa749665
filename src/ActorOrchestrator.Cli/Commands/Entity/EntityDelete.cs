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
        EntityDeletion deletion = await EntityDeletion.ReadAsync(entities, id, stop);
        if (deletion.Refusal is { } why)
        {
            throw new CliException(
                EntityDeletion.RefusalCode, why, "Run `ao inbox show`, then `ao inbox discard --key`.");
        }

        if (!await call.ConfirmAsync(ReportOf(kind, id, "preview", deletion.Effect), stop))
        {
            return ExitCodes.Done;
        }

        string done = deletion.OutcomeOf(await entities.Repairs.DeleteAsync(id, stop));
        return call.Print(ReportOf(kind, id, "done", done) with { Sentence = Line(done) });
    }
}

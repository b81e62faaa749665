using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity erase</c>.</summary>
internal sealed class EntityErase() : OneJobVerb(
    "erase", "Deletes an entity together with its waiting commands, dead letters and stored replies.",
    "ao entity erase accounts/ann --root /bank/")
{
    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        (string kind, string id) = NameOf(call.Arguments);
        EntityStoreClient entities = await FindEntitiesAsync(call, etcd, jobs, kind, stop);
        string preview = $"The state, reminders, waiting commands, dead letters and replies of {kind}/{id} will be "
            + "deleted permanently.";
        if (!await call.ConfirmAsync(ReportOf(kind, id, "preview", preview), stop))
        {
            return ExitCodes.Done;
        }

        string done = await entities.Repairs.EraseAsync(id, stop)
            ? $"{kind}/{id} is erased."
            : $"{kind}/{id} had no state and no reminder. Its messages, if any, are erased.";
        return call.Print(ReportOf(kind, id, "done", done) with { Sentence = Line(done) });
    }
}

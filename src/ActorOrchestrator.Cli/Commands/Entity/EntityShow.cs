using ActorOrchestrator.Cli.Commands.Inbox;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity show</c>.</summary>
internal sealed class EntityShow() : OneJobVerb(
    "show", "Shows an entity's state, partition and errors; exits with 5 if it needs attention.",
    "ao entity show accounts/ann --root /bank/")
{
    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        (string kind, string id) = NameOf(call.Arguments);
        EntityStatus entity = await (await FindEntitiesAsync(call, etcd, jobs, kind, stop)).GetAsync(id, stop);
        if (!entity.Exists)
        {
            throw new CliException(
                Unknown, $"{kind}/{id} has no state and no messages.", $"Run `ao entity list {kind}` for the ids.");
        }

        JobStatus? partition = entity.PartitionId is { } number ? await jobs.GetStatusAsync(kind, number, stop) : null;
        InboxStatus inbox = entity.Inbox;
        string? error = inbox.LastError ?? inbox.Entries.LastOrDefault()?.LastError;
        var report = Report.One(
        [
            ("kind", kind), ("id", id), ("state", EscapedText.Of(entity.State)), ("partition", entity.PartitionId),
            ("partitionState", partition is null ? "missing" : Values.Word(partition.State)),
            ("member", partition?.Member), .. InboxShow.FactsOf(inbox), ("lastError", error),
        ]);
        call.Print(report with { Note = inbox.Entries.IsEmpty ? null : "Run `ao inbox show` for its messages." });
        return error is null && partition?.State is JobState.Running ? ExitCodes.Done : ExitCodes.Unhealthy;
    }
}

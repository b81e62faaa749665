using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Cli.Commands.Inbox;

/// <summary><c>ao inbox cancel</c>.</summary>
internal sealed class InboxCancel : OneJobVerb
{
    private readonly Argument<string?> _name = Optional<string?>("NAME", "The name of the reminder.");

    public InboxCancel()
        : base("cancel", "Cancels a reminder of a job or an entity.",
            "ao inbox cancel counters/c01 fee --root /demo/") =>
        Add(_name);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string name = ValueAfterJob(call.Arguments, _name) ?? throw Usage("NAME is missing.");
        (string kind, string id) = NameOf(call.Arguments);
        EntityStoreClient? entities = await jobs.FindEntitiesAsync(kind, stop);
        JobStatus? job = entities is null ? await FindAsync(call, etcd, jobs, stop) : null;
        if (job is not null)
        {
            InboxRepairClient.RequireCancellableReminders(JobAddress.Of(kind, id));
        }

        string subject = $"The reminder {name} of {kind}/{id}";
        if (!await call.ConfirmAsync(Describe("preview", $"{subject} will be cancelled."), stop))
        {
            return ExitCodes.Done;
        }

        Task<bool> cancelling =
            entities?.Repairs.CancelReminderAsync(id, name, stop) ?? jobs.CancelReminderAsync(kind, id, name, stop);
        if (!await cancelling)
        {
            throw new CliException(Unknown, $"{subject} does not exist.", "Run `ao inbox show` for the names.");
        }

        string done = $"{subject} is cancelled.";
        return call.Print(Describe("done", done) with { Sentence = Line(done) });

        Report Describe(string outcome, string text) =>
            job is null ? ReportOf(kind, id, outcome, text) : ReportOf(job, outcome, text);
    }
}

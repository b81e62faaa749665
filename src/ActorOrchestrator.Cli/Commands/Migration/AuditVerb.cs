using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Scheduling;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm audit</c>.</summary>
internal sealed class AuditVerb : MigrationVerb
{
    private readonly Option<bool> _clean = Flag("--clean", "Deletes the orphaned keys, after confirmation.");

    public AuditVerb()
        : base("audit", "Lists the orphaned keys of a migration cluster in etcd.", "ao dm audit") => Add(_clean);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        MigrationPicture picture = await store.LookAsync(stop);
        Leftover[] left = [.. Leftovers.All(picture.View.Keys, picture.View.Snapshot)];
        var report = new Report(
            [new("key", IsLong: true), new("reason", IsLong: true)],
            [.. left.Select(one => new Row(one.Key.ToString(), one.Reason))])
        {
            Note = left is [] ? "There are no orphaned keys." : null,
        };
        if (left is [] || !call.Arguments.GetValue(_clean))
        {
            return call.Print(report);
        }

        if (!await call.ConfirmAsync(report, stop))
        {
            return ExitCodes.Done;
        }

        MigrationReply.Accepted reply = await store.AskAsync(new MigrationCommand.CleanAudit(), stop);
        return call.Print(Report.One(("revision", reply.Revision), ("operation", Values.Some(reply.Operation))) with
        {
            Sentence = reply.Operation is "" ? "They were deleted." : $"Operation {reply.Operation} is deleting them.",
        });
    }
}

using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity export</c>.</summary>
internal sealed class EntityExport : JobVerb
{
    private readonly Argument<string> _kind = Required<string>("KIND", "The kind, as in AddEntities.");

    public EntityExport()
        : base("export", "Prints all states of a kind as JSON lines, without reminders and commands.",
            "ao entity export accounts --root /bank/") => Add(_kind);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        EntityStoreClient entities =
            await FindEntitiesAsync(call, etcd, jobs, call.Arguments.GetRequiredValue(_kind), stop);
        await foreach (IEnumerable<StoredState> page in entities.States.ReadPagesAsync(stop))
        {
            call.Shell.WriteBytes([StateLines.Write(page)]);
        }

        return ExitCodes.Done;
    }
}

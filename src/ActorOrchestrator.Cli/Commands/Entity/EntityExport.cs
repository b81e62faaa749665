using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity export</c>.</summary>
internal sealed class EntityExport : JobVerb
{
    private readonly Argument<string> _kind = Required<string>("KIND", "The kind, as in AddEntities.");
    private readonly Option<bool> _statesOnly =
        Flag("--states-only", "Exports even if reminders, waiting commands or dead letters are left out.");

    public EntityExport()
        : base("export", "Prints the states that a kind has at one moment, as JSON lines.",
            "ao entity export accounts --root /bank/")
    {
        Add(_kind);
        Add(_statesOnly);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        EntityStoreClient entities =
            await FindEntitiesAsync(call, etcd, jobs, call.Arguments.GetRequiredValue(_kind), stop);
        var export = new ExportClient(jobs, entities);
        await foreach (ByteString lines in export.ExportAsync(call.Arguments.GetValue(_statesOnly), stop))
        {
            call.Shell.WriteBytes([lines]);
        }

        return ExitCodes.Done;
    }
}

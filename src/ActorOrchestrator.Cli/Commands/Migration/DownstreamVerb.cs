using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Reading;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.Downstream.Files;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm downstream tables|rows|history</c>: what a task has written, read where it is.</summary>
internal abstract class DownstreamVerb : MigrationVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");

    protected DownstreamVerb(string name, string what, string example)
        : base(name, what, example)
    {
        Add(_task);
    }

    /// <summary>Prints the result.</summary>
    protected abstract Task ShowAsync(Call call, IDownstreamReader downstream, CancellationToken stop);

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        MigrationPicture picture = await store.LookAsync(stop);
        TaskConfig task = picture.Task(call.Arguments.GetRequiredValue(_task)).Record.Config;
        try
        {
            await using IDownstreamReader downstream = task.TargetDatabase.Kind switch
            {
                "files" =>
                    new FolderReader(await new Downstreams(call.Shell.Time).At(task.TargetDatabase).ReadAsync(stop)),
                "mysql" when StoredSecrets.Decrypted(task.TargetDatabase.Server, picture.Options.SecretKey) is { } at =>
                    new ServerReader(at, task.MetaSchema, task.Name),
                _ => throw new CliException("AO-CLI-9132"),
            };
            await ShowAsync(call, downstream, stop);
            return ExitCodes.Done;
        }
        catch (RunnerException failed)
        {
            throw new CliException(Refusal.Of(failed.Code, Remedy.WithNames(failed.Reason, task.Name), []));
        }
    }
}

using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm downstream tables|rows|history</c>: what a task has written, read where it is.</summary>
internal abstract class DownstreamVerb : MigrationVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");

    protected DownstreamVerb(string name, string what, string example)
        : base(name, what, example) => Add(_task);

    /// <summary>Says what people see.</summary>
    protected abstract Report Look(DownstreamState downstream, ParseResult arguments);

    /// <summary>The table of a name.</summary>
    /// <exception cref="CliException">There is none.</exception>
    protected static DownstreamTable TableOf(DownstreamState downstream, string name) =>
        downstream.Tables.GetValueOrDefault(Names.TableOf(name)) ?? throw CliException.Usage(
            "AO-CLI-9131", $"There is no table {name} downstream.", "Type `ao dm downstream tables TASK` to see all.");

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        MigrationPicture picture = await store.LookAsync(stop);
        TargetDatabase target =
            picture.Task(call.Arguments.GetRequiredValue(_task)).Record.Config.TargetDatabase;
        if (target.Kind is "memory")
        {
            throw new CliException("AO-CLI-9132");
        }

        try
        {
            IDownstream downstream = new Downstreams(call.Shell.Time).At(target);
            return call.Print(Look(await downstream.ReadAsync(stop), call.Arguments));
        }
        catch (RunnerException failed)
        {
            throw new CliException(Refusal.Of(failed.Code, failed.Reason, []));
        }
    }
}

using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm relay start|stop|pause|resume</c>.</summary>
internal sealed class RelayChange : ChangeVerb
{
    private readonly Option<string[]> _sources = new("--source", "-s")
    {
        Description = "A source; can be repeated.",
        HelpName = "SOURCE",
    };

    private readonly Argument<string?> _source =
        Optional<string?>("SOURCE", "The source, unless --source is given.");

    private readonly Argument<string[]> _workers = new("WORKER")
    {
        Description = "The workers that keep the relay log; by default the source's worker.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Func<string, ImmutableArray<string>, MigrationCommand> _command;
    private readonly string _effect;
    private readonly bool _asks;

    private RelayChange(
        string name, string what, string effect, Func<string, ImmutableArray<string>, MigrationCommand> command,
        bool asks = false, bool takesWorkers = false)
        : base(name, what, $"ao dm relay {name} -s east")
    {
        (_command, _effect, _asks) = (command, effect, asks);
        Add(_source);
        Add(_sources);
        if (takesWorkers)
        {
            Add(_workers);
        }
    }

    /// <summary>Begins.</summary>
    public static RelayChange Start() => new(
        "start", "Starts a relay: workers copy the source's log to their disks.", "is copied",
        (source, workers) => new MigrationCommand.StartRelay(source) { Workers = workers }, takesWorkers: true);

    /// <summary>Ends.</summary>
    public static RelayChange Stop() => new(
        "stop", "Stops a relay, and deletes its relay logs.", "is no longer copied",
        (source, workers) => new MigrationCommand.StopRelay(source) { Workers = workers }, asks: true,
        takesWorkers: true);

    /// <summary>Holds.</summary>
    public static RelayChange Pause() => new(
        "pause", "Pauses a relay.", "is not copied until it is resumed",
        (source, _) => new MigrationCommand.SetRelayStage(Stage.Paused) { Sources = [source] }, asks: true);

    /// <summary>Goes on.</summary>
    public static RelayChange Resume() => new(
        "resume", "Resumes a paused relay.", "is copied again",
        (source, _) => new MigrationCommand.SetRelayStage(Stage.Running) { Sources = [source] });

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        ImmutableArray<string> workers =
            Arguments.Contains(_workers) ? [.. call.Arguments.GetValue(_workers) ?? []] : [];
        string[] sources = call.Arguments.GetValue(_sources) ?? [];
        if (call.Arguments.GetValue(_source) is { } first)
        {
            // Behind --source all words are workers.
            (string[], ImmutableArray<string>) named =
                Arguments.Contains(_workers) ? (sources, [first, .. workers]) : ([.. sources, first], workers);
            (sources, workers) = sources is [] ? ([first], workers) : named;
        }

        if (sources is [])
        {
            throw CliException.Usage("AO-CLI-9003", "SOURCE is missing.", $"For example `{Example}`.");
        }

        string by = workers.IsEmpty ? "" : $" by {string.Join(", ", workers)}";
        return
        [
            .. sources.Select(source => new Change(_command(source, workers), $"log of {source}", _effect + by)
            {
                Asks = _asks,
                WaitsFor = later => RelayGoal.Missing(later.View, source),
            }),
        ];
    }
}

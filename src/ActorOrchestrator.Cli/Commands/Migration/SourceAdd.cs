using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Checking;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm source add|update</c>.</summary>
internal sealed class SourceAdd : ChangeVerb
{
    private readonly Argument<string[]> _files = new("FILE")
    {
        Description = "One configuration file for each source, such as source.yaml.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string?> _worker =
        Value<string?>("--worker", "The worker to assign it to; by default the leader chooses.", "NAME");

    private readonly bool _isNew;

    private SourceAdd(string name, string what, bool isNew)
        : base(name, what, $"ao dm source {name} source.yaml")
    {
        _isNew = isNew;
        Add(_files);
        if (isNew)
        {
            Aliases.Add("create");
            Add(_worker);
        }
    }

    /// <summary>New ones.</summary>
    public static SourceAdd New() => new("add", "Adds sources from their configuration files.", isNew: true);

    /// <summary>Other files for known ones.</summary>
    public static SourceAdd Update() => new("update",
        "Replaces the configuration of sources whose tasks are paused.", isNew: false);

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        string worker = _isNew ? call.Arguments.GetValue(_worker) ?? "" : "";
        return
        [
            .. from file in ConfigFiles.Read(
                   call, picture.Options.SecretKey, call.Arguments.GetRequiredValue(_files), SourceFile.Read)
               let config = file.Value.ResolvedAgainst(file.Folder)
               select _isNew
                   ? new Change(
                       new MigrationCommand.AddSource(config, worker), $"source {config.SourceId}",
                       worker is "" ? "is added" : $"is added, and served by {worker}")
                   {
                       WaitsFor = later => MissingOf(later.Source(config.SourceId)),
                   }
                   : new Change(
                       new MigrationCommand.UpdateSource(config), $"source {config.SourceId}", "is updated"),
        ];
    }

    /// <summary>A source need only be within reach of the workers, so only a server that answers is refused.</summary>
    protected override async Task<ImmutableArray<string>> CheckAsync(
        MigrationPicture picture, Call call, ImmutableArray<Change> changes, CancellationToken stop)
    {
        CheckVerdict[] verdicts =
            await Task.WhenAll(changes.Select(change => CommandCheck.TlsAsync(ConfigOf(change), stop)));
        ImmutableArray<string> lines = [.. verdicts.SelectMany(verdict => verdict.Lines)];
        if (!Array.TrueForAll(verdicts, verdict => verdict.HasPassed))
        {
            throw new CliException(CheckVerdict.FailedCode, "A source has not passed the TLS check.", details: lines);
        }

        foreach (string warning in lines)
        {
            call.Progress(warning);
        }

        return [];
    }

    private static SourceConfig ConfigOf(Change change) => change.Command switch
    {
        MigrationCommand.AddSource add => add.Config,
        MigrationCommand.UpdateSource update => update.Config,
        var other => throw new InvalidOperationException($"Unexpected command {other.GetType().Name}."),
    };

    private static string? MissingOf(SourceStatus status) => status.State is SourceState.Served or SourceState.Disabled
        ? null
        : $"Source {status.Source.Id} is not served yet: {status.Reason}";
}

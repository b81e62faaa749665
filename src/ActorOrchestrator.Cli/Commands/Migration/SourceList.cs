using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm source list</c>.</summary>
internal sealed class SourceList : LookVerb
{
    public SourceList()
        : base("list", "Lists the sources and their workers.", "ao dm source list", canWatch: true)
    {
    }

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments) => new(
        ["source", "state", "worker", "tasks", "relay", "moved", new("reason", IsLong: true)],
        [.. picture.Sources.Select(Row)])
    {
        Note = picture.Sources.IsEmpty ? "There are no sources. Add one with `ao dm source add FILE`."
            : picture.Sources.FirstOrDefault(status => status.State is SourceState.Unbound) is { } unbound
                ? $"`ao dm placement explain {ShellWord.Of(unbound.Source.Id)}` says why it has no worker."
                : null,
    };

    private static Row Row(SourceStatus status) => new(
        status.Source.Id,
        Values.Word(status.State),
        status.Source.Bound?.Worker.Name,
        status.Tasks,
        status.Relay is { } relay ? Values.Word(relay) : null,
        status.LastMove?.At,
        Values.Some(status.Reason));
}

using System.CommandLine;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.Cli.Commands.Feed;

/// <summary><c>ao feed import</c>.</summary>
internal sealed class FeedImport : FeedVerb
{
    private readonly Argument<string> _file = Required<string>("FILE", "The connector's configuration file.");

    private readonly Option<string?> _version = Value<string?>(
        "--debezium-version", "The connector's release, such as 2.7. Inferred by default.", "VERSION");

    public FeedImport()
        : base("import", "Converts a Debezium connector configuration to a feed file, without its secrets.",
            "ao feed import connector.json")
    {
        Add(_file);
        Add(_version);
        _version.Validators.Add(result =>
        {
            if (result.Tokens is [var typed] && DebeziumRelease.Parse(typed.Value) is null)
            {
                result.AddError("--debezium-version must be a release such as 2.7 or 2.7.3.Final.");
            }
        });
    }

    /// <inheritdoc/>
    protected override Task<int> RunAsync(Call call, FeedKeys keys, CancellationToken stop)
    {
        string path = Path.GetFullPath(call.Arguments.GetRequiredValue(_file), Path.GetFullPath(call.Shell.Folder));
        Version? release = DebeziumRelease.Parse(call.Arguments.GetValue(_version) ?? "");
        var import = new ConnectorImport(FeedDefinition.TextAt(path), path, release);
        foreach (Finding note in import.Notes)
        {
            call.Shell.Error.WriteLine(UserText.Escape($"Warning: {note}"));
        }

        call.Printer.Raw(import.File);
        return Task.FromResult(ExitCodes.Done);
    }
}

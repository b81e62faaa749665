using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.General;

/// <summary><c>ao watch</c>: what happens under a prefix, an object of text for each event.</summary>
internal sealed class WatchVerb : Verb
{
    private readonly Argument<string?> _prefix =
        Optional<string?>("PREFIX", "The key prefix; all keys by default.");

    private readonly Option<long> _revision = Number("--rev", "Starts at this revision.");
    private readonly Option<bool> _previous = Flag("--prev", "Also shows the previous value.", "--prev-kv");

    // It is one always. Who knows ao kv watch types it all the same.
    private readonly Option<bool> _isPrefix = Flag("--prefix", "Treats PREFIX as a prefix, which is the default.");

    public WatchVerb()
        : base("watch", "Shows changes under a prefix as they happen.", "ao watch /demo/ --prev")
    {
        Add(_prefix);
        Add(_revision);
        Add(_previous);
        Add(_isPrefix);
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        bool previous = call.Arguments.GetValue(_previous);
        string prefix = call.Arguments.GetValue(_prefix) ?? "";
        var spec = new WatchSpec(prefix is "" ? KeyRange.EntireStore : KeyRange.Prefix(prefix))
        {
            StartRevision = call.Arguments.GetValue(_revision),
            PrevKv = previous,
        };
        Printer.RowStream lines = call.Printer.Begin(EventRows.Columns(previous));
        await foreach (WatchBatch batch in Watching.ReadAsync(call, spec, stop))
        {
            lines.Write([.. batch.Events.Select(e => EventRows.Of(e, previous))]);
        }

        return ExitCodes.Done;
    }
}

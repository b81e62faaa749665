using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Kv;

/// <summary><c>ao kv watch</c>: flags and JSON are etcdctl's.</summary>
internal sealed class KvWatch : Verb
{
    private readonly KeyArguments _keys;
    private readonly Option<long> _revision = Number("--rev", "Starts at this revision.");
    private readonly Option<bool> _previous = Flag("--prev-kv", "Also shows the previous key-value pair.", "--prev");
    private readonly Option<bool> _progress = Flag("--progress-notify", "Also reports progress when nothing changes.");

    public KvWatch()
        : base("watch", "Shows key changes as they happen.", "ao kv watch /demo/ --prefix")
    {
        _keys = new KeyArguments(this);
        Array.ForEach<Option>([_revision, _previous, _progress], Add);
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        bool previous = call.Arguments.GetValue(_previous);
        var spec = new WatchSpec(_keys.Read(call.Arguments))
        {
            StartRevision = call.Arguments.GetValue(_revision),
            PrevKv = previous,
            ProgressNotify = call.Arguments.GetValue(_progress),
        };
        Printer.RowStream lines = call.Printer.Begin(EventRows.Columns(previous));
        await foreach (WatchBatch batch in Watching.ReadAsync(call, spec, stop))
        {
            lines.Write([.. batch.Events.Select(e => EventRows.Of(e, previous))], Document(batch));
        }

        return ExitCodes.Done;
    }

    private static JsonObject Document(WatchBatch batch) => new()
    {
        ["Header"] = EtcdJson.Of(batch.Header),
        ["Events"] = new JsonArray([.. batch.Events.Select(EtcdJson.Of)]),
        ["CompactRevision"] = 0,
        ["Canceled"] = false,
        ["Created"] = false,
    };
}

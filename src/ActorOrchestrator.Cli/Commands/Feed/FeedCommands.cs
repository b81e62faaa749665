using System.CommandLine;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Feed;

/// <summary>A verb that changes one feed. It asks first if changes would be lost.</summary>
internal abstract class FeedCommand : FeedVerb
{
    private readonly Argument<string> _feed = Required<string>("NAME", "The feed.");

    protected FeedCommand(string name, string what, string example)
        : base(name, what, example) => Add(_feed);

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(Call call, FeedKeys keys, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        var client = new FeedClient(etcd, keys.Cluster, call.Shell.Time);
        string? loss = LossOf(call.Arguments);
        FeedView feed = await client.GetAsync(call.Arguments.GetRequiredValue(_feed), stop);
        var preview = Report.One(("feed", feed.Name), ("state", Values.Word(feed.State)), ("position", feed.Position));
        if ((loss is not null || call.Settings.DryRun) && !await call.ConfirmAsync(preview with { Note = loss }, stop))
        {
            return ExitCodes.Done;
        }

        string done = await ChangeAsync(client, feed.Name, call.Arguments, stop);
        return call.Print(
            Report.One(("feed", feed.Name), ("position", feed.Position)) with { Sentence = $"{feed.Name} {done}" });
    }

    /// <summary>What would be lost, as a sentence; null for nothing.</summary>
    protected virtual string? LossOf(ParseResult arguments) => null;

    /// <returns>What follows, as the rest of a sentence.</returns>
    protected abstract Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop);
}

/// <summary><c>ao feed pause</c>.</summary>
internal sealed class FeedPause() : FeedCommand("pause", "Stops a feed at its checkpoint.", "ao feed pause shop")
{
    /// <inheritdoc/>
    protected override async Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop)
    {
        await client.PauseAsync(feed, stop);
        return "stops after its current write. Resume it before the source deletes its log.";
    }
}

/// <summary><c>ao feed resume</c>.</summary>
internal sealed class FeedResume : FeedCommand
{
    private readonly Option<bool> _now = Flag("--from-now", "Skips the changes up to now.");
    private readonly Option<bool> _snapshot = Flag("--snapshot",
        "Skips the changes up to now, and sends all rows again.");
    private readonly Option<string?> _from = Value<string?>("--from", "Continues after this position.", "GTIDS");
    private readonly Option<string?> _skip =
        Value<string?>("--skip", "Continues at the checkpoint, but leaves out this transaction.", "GTID");

    public FeedResume()
        : base("resume", "Continues a feed that is paused or has failed.", "ao feed resume shop")
    {
        Add(_now);
        Add(_snapshot);
        Add(_from);
        Add(_skip);
    }

    /// <inheritdoc/>
    protected override string? LossOf(ParseResult arguments) => StartOf(arguments) switch
    {
        null => null,
        { Skipped: { } gtid } => $"The changes of the transaction {gtid} will never be sent.",
        _ => "The feed gives up this position. Rows that were deleted in a gap stay at the consumer.",
    };

    /// <inheritdoc/>
    protected override async Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop)
    {
        await client.ResumeAsync(feed, StartOf(arguments), stop);
        return await client.FindHeldAsync(stop) is null
            ? $"continues. `ao feed show {feed}` shows its status."
            : "is resumed, but held because etcd was restored. It continues after `ao store release`.";
    }

    private FeedStart? StartOf(ParseResult arguments) =>
        (arguments.GetValue(_now), arguments.GetValue(_snapshot), arguments.GetValue(_from), arguments.GetValue(_skip))
        switch
        {
            (false, false, null, null) => null,
            (true, false, null, null) => FeedStart.Now,
            (false, true, null, null) => FeedStart.Snapshot,
            (false, false, { } position, null) => FeedStart.After(position),
            (false, false, null, { } gtid) => FeedStart.Skipping(gtid),
            _ => throw CliException.Usage("AO-CLI-9003", "Choose one of --from-now, --snapshot, --from and --skip."),
        };
}

/// <summary><c>ao feed snapshot</c>.</summary>
internal sealed class FeedSnapshot : FeedCommand
{
    private readonly Argument<string[]> _tables =
        new("TABLE") { Description = "Such as shop.orders or 'shop.*'.", Arity = ArgumentArity.OneOrMore };

    public FeedSnapshot()
        : base("snapshot", "Sends the rows of tables again, while changes continue.",
            "ao feed snapshot shop shop.orders") =>
        Add(_tables);

    /// <inheritdoc/>
    protected override async Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop)
    {
        await client.SnapshotAsync(feed, arguments.GetRequiredValue(_tables), stop);
        return $"sends these rows again. `ao feed show {feed}` shows the progress.";
    }
}

/// <summary><c>ao feed remove</c>.</summary>
internal sealed class FeedRemove() : FeedCommand("remove", "Removes a feed with its checkpoint.", "ao feed remove shop")
{
    /// <inheritdoc/>
    protected override string LossOf(ParseResult arguments) => "The feed and this position will be deleted.";

    /// <inheritdoc/>
    protected override async Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop)
    {
        await client.RemoveAsync(feed, stop);
        return "is removed. Messages already sent are kept.";
    }
}

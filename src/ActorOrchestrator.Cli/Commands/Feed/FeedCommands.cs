using System.CommandLine;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Feed;

/// <summary>A command that changes one feed. It asks first if changes would be lost, and can wait for the effect.
/// </summary>
internal abstract class FeedCommand : FeedVerb
{
    private readonly Argument<string> _feed = Required<string>("NAME", "The name of the feed.");
    private readonly Option<bool> _wait;

    protected FeedCommand(string name, string what, string example, string waitsUntil)
        : base(name, what, example)
    {
        _wait = Flag("--wait", $"Waits until {waitsUntil}, up to --timeout.");
        Add(_feed);
        Add(_wait);
    }

    /// <summary>How long <c>--wait</c> waits unless a timeout is given; null for the default of <c>--timeout</c>.
    /// </summary>
    protected virtual TimeSpan? DefaultWait => null;

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(Call call, FeedKeys keys, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        var client = new FeedClient(etcd, keys.Cluster, call.Shell.Time);
        string? loss = LossOf(call.Arguments);
        FeedView feed = await client.GetAsync(call.Arguments.GetRequiredValue(_feed), stop);
        var preview = Report.One(("feed", feed.Name), ("state", StateOf(feed)), ("position", feed.Position));
        if ((loss is not null || call.Settings.DryRun) && !await call.ConfirmAsync(preview with { Note = loss }, stop))
        {
            return ExitCodes.Done;
        }

        string done = await ChangeAsync(client, feed.Name, call.Arguments, stop);
        string? position = feed.Position;
        if (call.Arguments.GetValue(_wait))
        {
            await FeedWaiting.RunAsync(
                call, (report, token) => WaitAsync(client, feed.Name, report, token), stop, DefaultWait);

            // A script that pauses a feed needs the position at which it has stopped.
            FeedView? after = (await client.ListAsync(stop))
                .FirstOrDefault(one => one.Name.Equals(feed.Name, StringComparison.Ordinal));
            if (after is not null)
            {
                (position, done) = (after.Position, OutcomeOf(after));
            }
        }

        return call.Print(
            Report.One(("feed", feed.Name), ("position", position)) with { Sentence = $"{feed.Name} {done}" });
    }

    /// <summary>Waits for the effect of the command.</summary>
    protected virtual Task WaitAsync(FeedClient client, string feed, Action<string> report, CancellationToken stop) =>
        client.WaitAsync(feed, report, stop);

    /// <summary>What the wait has reached, as the rest of a sentence.</summary>
    protected virtual string OutcomeOf(FeedView feed) => $"is {FeedStateText.Of(feed.State)}.";

    /// <summary>What would be lost, as a sentence; null for nothing.</summary>
    protected virtual string? LossOf(ParseResult arguments) => null;

    /// <returns>What follows, as the rest of a sentence.</returns>
    protected abstract Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop);
}

/// <summary><c>ao feed pause</c>.</summary>
internal sealed class FeedPause() : FeedCommand(
    "pause", "Pauses a feed at its checkpoint.", "ao feed pause shop", "the feed has stopped and saved its checkpoint")
{
    private const string Advice = "Resume it before the source deletes its log.";

    /// <summary>A feed waits up to 10 seconds for its sink, and then stores its checkpoint.</summary>
    protected override TimeSpan? DefaultWait => TimeSpan.FromSeconds(20);

    /// <inheritdoc/>
    protected override string OutcomeOf(FeedView feed) => $"{base.OutcomeOf(feed)} {Advice}";

    /// <inheritdoc/>
    protected override async Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop)
    {
        await client.PauseAsync(feed, stop);
        return $"pauses after its current write. {Advice}";
    }
}

/// <summary><c>ao feed resume</c>.</summary>
internal sealed class FeedResume : FeedCommand
{
    private readonly Option<bool> _now = Flag("--from-now", "Skips all changes up to now.");
    private readonly Option<bool> _snapshot = Flag("--snapshot",
        "Skips all changes up to now, and sends a new snapshot of all tables.");
    private readonly Option<string?> _from = Value<string?>(
        "--from", "Resumes after a position, or at a time with a zone, such as 2026-05-17T08:30:00Z.", "START");
    private readonly Option<string?> _skip =
        Value<string?>("--skip", "Resumes at the checkpoint, but skips this transaction.", "GTID");

    public FeedResume()
        : base("resume", "Resumes a paused or failed feed.", "ao feed resume shop", "the feed is running")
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
        new("TABLE") { Description = "Tables, such as shop.orders or 'shop.*'.", Arity = ArgumentArity.OneOrMore };

    public FeedSnapshot()
        : base("snapshot", "Sends a new snapshot of tables, while the feed keeps streaming changes.",
            "ao feed snapshot shop shop.orders", "the snapshot is finished") =>
        Add(_tables);

    /// <inheritdoc/>
    protected override Task WaitAsync(FeedClient client, string feed, Action<string> report, CancellationToken stop) =>
        client.WaitForSnapshotAsync(feed, report, stop);

    /// <inheritdoc/>
    protected override string OutcomeOf(FeedView feed) => "has finished its snapshot.";

    /// <inheritdoc/>
    protected override async Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop)
    {
        await client.SnapshotAsync(feed, arguments.GetRequiredValue(_tables), stop);
        return $"sends these rows again. `ao feed show {feed}` shows the progress.";
    }
}

/// <summary><c>ao feed exclude</c>.</summary>
internal sealed class FeedExclude : FeedCommand
{
    private readonly Argument<string> _table = Required<string>("TABLE", "A table, such as shop.orders.");

    public FeedExclude()
        : base("exclude", "Takes a table out of a feed that is declared in code, as after a rollback.",
            "ao feed exclude shop shop.orders", "the feed is running") =>
        Add(_table);

    /// <inheritdoc/>
    protected override string LossOf(ParseResult arguments) =>
        $"The changes of {arguments.GetRequiredValue(_table)} will not be sent, also those that are waiting.";

    /// <inheritdoc/>
    protected override async Task<string> ChangeAsync(
        FeedClient client, string feed, ParseResult arguments, CancellationToken stop)
    {
        await client.ExcludeAsync(feed, arguments.GetRequiredValue(_table), stop);
        return "continues without the table as soon as no running process declares it.";
    }
}

/// <summary><c>ao feed remove</c>.</summary>
internal sealed class FeedRemove : FeedCommand
{
    public FeedRemove()
        : base("remove", "Deletes a feed and its checkpoint.", "ao feed remove shop", "no capture has the feed") =>
        Aliases.Add("delete");

    /// <inheritdoc/>
    protected override Task WaitAsync(FeedClient client, string feed, Action<string> report, CancellationToken stop) =>
        client.WaitForRemovalAsync(feed, report, stop);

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

using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Api;

namespace ActorOrchestrator.Cli.Commands.Inbox;

/// <summary><c>ao inbox retry</c> and <c>ao inbox discard</c>.</summary>
internal sealed class DeadLetterVerb : OneJobVerb
{
    private readonly Option<string?> _key =
        Value<string?>("--key", "One dead letter, by the key that ao inbox show prints.", "KEY");

    private readonly Option<bool> _all = Flag("--all", "All dead letters of the job.");
    private readonly DeadLetterOrder _order;

    private DeadLetterVerb(DeadLetterOrder order, string what)
        : base(Values.Word(order), what, $"ao inbox {Values.Word(order)} counters/c01 --all --root /demo/")
    {
        _order = order;
        Add(_key);
        Add(_all);
    }

    public static DeadLetterVerb Retry() =>
        new(DeadLetterOrder.Retry, "Delivers one or all dead letters of a job again.");

    public static DeadLetterVerb Discard() =>
        new(DeadLetterOrder.Discard, "Deletes one or all dead letters of a job permanently.");

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string? key = call.Arguments.GetValue(_key);
        if (key is "" || call.Arguments.GetValue(_all) == (key is not null))
        {
            throw CliException.Usage("AO-CLI-9003", "Give either --key KEY or --all.", $"For example `{Example}`.");
        }

        InboxStatus inbox = await FindInboxAsync(call, etcd, jobs, stop);
        var change = new DeadLetterChange(inbox, _order, key);
        if (change.IsKeyUnknown)
        {
            throw UnknownKey();
        }

        bool asks = (_order is DeadLetterOrder.Discard && change.Count > 0) || call.Settings.DryRun;
        if (asks && !await call.ConfirmAsync(ReportOf("preview", change.Count, change.Effect), stop))
        {
            return ExitCodes.Done;
        }

        // Nobody was asked about a dead letter that has come since the inbox was found to have none.
        long count = change.Count == 0 ? 0 : await change.SendAsync(jobs, stop);
        if (key is not null && count == 0)
        {
            throw UnknownKey();
        }

        string done = change.OutcomeOf(count);
        return call.Print(ReportOf("done", count, done) with { Sentence = Line(done) });

        Report ReportOf(string outcome, long deadLetters, string text) => Report.One(
            ("kind", inbox.Kind), ("id", inbox.Id), ("deadLetters", deadLetters), ("outcome", outcome), ("text", text));

        CliException UnknownKey() => new(
            Unknown, Line($"{inbox.Kind}/{inbox.Id} has no dead letter {key}."), "Run `ao inbox show` for the keys.");
    }
}

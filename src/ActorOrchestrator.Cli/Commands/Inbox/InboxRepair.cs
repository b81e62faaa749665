using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Cli.Commands.Inbox;

/// <summary><c>ao inbox retry</c> and <c>ao inbox discard</c>.</summary>
internal sealed class InboxRepair : OneJobVerb
{
    private readonly Option<string?> _key =
        Value<string?>("--key", "One entry, by the key that ao inbox show prints.", "KEY");

    private readonly Option<bool> _all = Flag("--all", "All dead letters of the job.");
    private readonly Option<bool> _allJobs = Flag("--all-jobs", "All jobs or entities of the KIND, instead of one ID.");
    private readonly Option<bool> _now = Flag("--now", "The messages that wait for a retry, not dead letters.");
    private readonly InboxOrder _order;

    private InboxRepair(InboxOrder order, string what)
        : base(Values.Word(order), what, $"ao inbox {Values.Word(order)} counters/c01 --all --root /demo/")
    {
        _order = order;
        Add(_key);
        Add(_all);
        Add(_allJobs);
        if (order is InboxOrder.Retry)
        {
            Add(_now);
        }
    }

    public static InboxRepair Retry() =>
        new(InboxOrder.Retry, "Delivers dead letters again, or failing messages now, for a job or a kind.");

    public static InboxRepair Discard() =>
        new(InboxOrder.Discard, "Deletes one message, or the dead letters of a job or a kind, permanently.");

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        InboxChange change = await PrepareAsync(call, etcd, jobs, stop);
        if (change.IsKeyUnknown)
        {
            throw UnknownKey();
        }

        bool asks = change.NeedsConfirmation || call.Settings.DryRun;
        if (asks && !await call.ConfirmAsync(ReportOf("preview", change.Count, change.Effect), stop))
        {
            return ExitCodes.Done;
        }

        long count = await change.SendAsync(jobs, stop);
        if (change.Key is not null && count == 0)
        {
            throw UnknownKey();
        }

        string done = change.OutcomeOf(count);
        return call.Print(ReportOf("done", count, done) with { Sentence = Line(done) });

        Report ReportOf(string outcome, long entries, string text) => Report.One(
            ("kind", change.Kind), ("id", change.Id),
            ("deadLetters", change.Order is InboxOrder.RetryNow ? null : entries),
            ("outcome", outcome), ("text", text));

        CliException UnknownKey() => new(
            Unknown, $"{change.Kind}/{change.Id} has no dead letter {change.Key}.",
            "Run `ao inbox show` for the keys. To retry a waiting message, use --now.");
    }

    private async Task<InboxChange> PrepareAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string? key = call.Arguments.GetValue(_key);
        bool isNow = _order is InboxOrder.Retry && call.Arguments.GetValue(_now);
        bool[] selectors = [key is not null, call.Arguments.GetValue(_all), isNow];
        int given = selectors.Count(isGiven => isGiven);
        bool isForKind = call.Arguments.GetValue(_allJobs);
        if (key is "" || given > 1 || (given == 0 && !isForKind))
        {
            throw Usage(_order is InboxOrder.Retry
                ? "Give one of --key KEY, --all and --now."
                : "Give either --key KEY or --all.");
        }

        InboxOrder order = isNow ? InboxOrder.RetryNow : _order;
        long asOf = await jobs.ReadRevisionAsync(stop);
        if (!isForKind)
        {
            InboxStatus inbox = await FindInboxAsync(call, etcd, jobs, stop);
            return await InboxChange.OfAsync(jobs, inbox, order, key, asOf, stop);
        }

        if (key is not null || KindAlone(call.Arguments) is not { } kind)
        {
            throw Usage("With --all-jobs, give a KIND, and neither an ID nor --key.");
        }

        ImmutableArray<InboxStatus> inboxes = await jobs.CountInboxesAsync(kind, stop);
        if (inboxes.IsEmpty)
        {
            await RequireKindAsync(call, etcd, jobs, kind, stop);
        }

        return new InboxChange(kind, Id: null, inboxes, order, Key: null)
        {
            AsOf = asOf,
            IsForEntities = await jobs.FindEntitiesAsync(kind, stop) is not null,
        };
    }
}

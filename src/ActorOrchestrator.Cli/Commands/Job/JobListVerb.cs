using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job list</c>.</summary>
internal sealed class JobListVerb : JobVerb
{
    // A terminal shows the end of a long table, and the jobs that need attention are at its start.
    private const int RowsOnTerminal = 50;

    private readonly Option<string?> _kind = Value<string?>("--kind", "Only jobs of this kind.", "KIND");
    private readonly Option<string?> _state = Value<string?>("--state", $"Only jobs in this state: {States}.", "STATE");
    private readonly Option<string?> _member = Value<string?>("--member", "Only jobs that this member holds.", "NAME");
    private readonly Option<long> _limit =
        Number("--limit", "The maximum number of rows, or 0 for all. Default: 50 on a terminal, otherwise all.");

    public JobListVerb()
        : base("list", "Lists the jobs and their members; exits with 5 if one is waiting, retrying, stuck or failed.",
            "ao job list --state retrying --root /demo/")
    {
        Add(_kind);
        Add(_state);
        Add(_member);
        Add(_limit);
    }

    private static string States => string.Join(", ", Enum.GetValues<JobState>().Select(state => Values.Word(state)));

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        JobState? state = StateOf(call.Arguments.GetValue(_state));
        ImmutableArray<JobStatus> all = await ReadAsync(call, etcd, jobs, stop);
        JobStatus[] found = [.. all.Matching(kind: null, state, call.Arguments.GetValue(_member)).WorstFirst()];
        int shown = (int)Math.Min(found.Length, LimitOf(call));
        var report = new Report(
            ["kind", "id", "state", "member", "since", "restarts", new("reason", IsLong: true)],
            [
                .. found.Take(shown).Select(job => new Row(
                    job.Kind, job.Id, Values.Word(job.State), job.Member, job.Since, job.Restarts,
                    job.State is JobState.Retrying ? job.LastError : Values.Some(job.Reason))),
            ])
        {
            Note = all.IsEmpty ? $"There are no jobs under {call.Settings.Root}." : Summary(all, found, shown),
        };
        bool hasMembers = all.Any(job => job.Member is not null)
            || !(await MemberDirectory.ReadAsync(etcd, call.Settings.Root, stop)).IsEmpty;
        JsonNode document = JsonText.Document(report);
        foreach ((int row, JobStatus job) in found.Take(shown).Index())
        {
            document[row]!["health"] = Values.Word(JobAlerts.HealthOf(job, hasMembers));
        }

        call.Print(report with { Document = document });
        return found.Any(job => job.NeedsAttention()) ? ExitCodes.Unhealthy : ExitCodes.Done;
    }

    private static JobState? StateOf(string? word) => word is null
        ? null
        : Enum.GetValues<JobState>().Cast<JobState?>()
            .FirstOrDefault(state => word.Equals($"{state}", StringComparison.OrdinalIgnoreCase))
            ?? throw CliException.Usage("AO-CLI-9003", $"--state is '{word}'.", $"Use one of {States}.");

    private static string Summary(ImmutableArray<JobStatus> all, JobStatus[] found, int shown)
    {
        if (found is [])
        {
            return $"No job matches; there are {Text(all.Length)} in all.";
        }

        string states = string.Join(", ", JobViews.CountByState(found).Select(one => $"{Text(one.Jobs)} {one.Name}"));
        return shown == found.Length
            ? $"{states}."
            : $"{states}. Shown: the first {Text(shown)}.\n"
                + "Filter with --kind, --state or --member, or add --limit 0.";

        static string Text(int number) => Values.ForPeople(number, default);
    }

    private long LimitOf(Call call)
    {
        if (call.Arguments.GetResult(_limit) is not null)
        {
            return call.Arguments.GetValue(_limit) is > 0 and var limit ? limit : long.MaxValue;
        }

        bool isOnTerminal = call.Settings.Output is OutputFormat.Table && call.Shell.Screen.Width is not null;
        return isOnTerminal ? RowsOnTerminal : long.MaxValue;
    }

    /// <summary>An empty list must not come of a misspelt root or kind.</summary>
    private async Task<ImmutableArray<JobStatus>> ReadAsync(
        Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string? kind = call.Arguments.GetValue(_kind);
        ImmutableArray<JobStatus> found = await jobs.ListAsync(kind, stop);
        if (!found.IsEmpty)
        {
            return found;
        }

        await RequireRootAsync(call, etcd, stop);
        if (kind is not null && await jobs.ListAsync(kind: null, stop) is [_, ..] others)
        {
            string kinds = string.Join(", ", others.Select(job => job.Kind).Distinct(StringComparer.Ordinal));
            throw new CliException(
                Unknown, $"There is no job of the kind {kind} under {call.Settings.Root}.", $"Use one of {kinds}.");
        }

        return found;
    }
}

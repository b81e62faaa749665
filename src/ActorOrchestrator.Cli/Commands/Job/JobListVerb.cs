using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job list</c>.</summary>
internal sealed class JobListVerb : JobVerb
{
    private readonly Option<string?> _kind = Value<string?>("--kind", "Only jobs of this kind.", "KIND");
    private readonly Option<string?> _state = Value<string?>("--state", $"Only jobs in this state: {States}.", "STATE");
    private readonly Option<string?> _member = Value<string?>("--member", "Only jobs that this member holds.", "NAME");
    private readonly Option<long> _limit = LimitOption();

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
        ImmutableArray<JobStatus> all = await ListJobsAsync(call, etcd, jobs, call.Arguments.GetValue(_kind), stop);
        JobStatus[] found = [.. all.Matching(kind: null, state, call.Arguments.GetValue(_member)).WorstFirst()];
        int shown = (int)Math.Min(found.Length, LimitOf(call, _limit));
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
}

using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job list</c>.</summary>
internal sealed class JobListVerb : PagedJobVerb
{
    private readonly Option<string?> _kind = Value<string?>("--kind", "Only jobs of this kind.", "KIND");
    private readonly Option<string?> _state = Value<string?>("--state", $"Only jobs in this state: {States}.", "STATE");
    private readonly Option<string?> _member = Value<string?>("--member", "Only jobs that this member holds.", "NAME");

    public JobListVerb()
        : base("Lists the jobs and their members; exits with 5 if one is waiting, retrying, stuck or failed.",
            "ao job list --state retrying --root /demo/")
    {
        Add(_kind);
        Add(_state);
        Add(_member);
        AddPageOptions();
    }

    private static string States => string.Join(", ", Enum.GetValues<JobState>().Select(state => Values.Word(state)));

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        JobState? state = StateOf(call.Arguments.GetValue(_state));
        string? kind = call.Arguments.GetValue(_kind);
        string? member = call.Arguments.GetValue(_member);
        Page? page = PageOf(call);
        ImmutableArray<JobStatus> all =
            page is null ? await jobs.ListAsync(kind, stop) : await ReadPageAsync(jobs, kind, page, Matches, stop);
        if (all.IsEmpty)
        {
            await RequireKindAsync(call, etcd, jobs, kind, stop);
        }

        JobStatus[] found = page is null ? [.. all.Where(Matches).WorstFirst()] : [.. all];
        int shown = page is null ? (int)Math.Min(found.Length, LimitOf(call)) : found.Length;
        var report = new Report(
            ["kind", "id", "state", "member", "since", "restarts", new("reason", IsLong: true)],
            [
                .. found.Take(shown).Select(job => new Row(
                    job.Kind, job.Id, Values.Word(job.State), job.Member, job.Since, job.Restarts,
                    job.State is JobState.Retrying ? job.LastError : Values.Some(job.Reason))),
            ])
        {
            Note = page is null
                ? Summary(all, found, shown, call.Settings.Root)
                : NoteOf(page, shown, found.LastOrDefault()?.Name()),
        };
        bool hasMembers = all.Any(job => job.Member is not null)
            || !(await MemberDirectory.ReadAsync(etcd, call.Settings.Root, stop)).IsEmpty;
        JsonNode document = JsonText.Document(report);
        foreach ((int row, JobStatus job) in found.Take(shown).Index())
        {
            document[row]!["health"] = Values.Word(JobAlerts.HealthOf(job.State, hasMembers));
        }

        call.Print(report with { Document = document });
        return found.Any(job => job.NeedsAttention()) ? ExitCodes.Unhealthy : ExitCodes.Done;

        bool Matches(JobStatus job) => job.Matches(kind: null, state, member);
    }

    // It reads on until the page is full, so that a short page is the last one, also with a filter.
    private static async Task<ImmutableArray<JobStatus>> ReadPageAsync(
        JobClient jobs, string? kind, Page page, Func<JobStatus, bool> matches, CancellationToken stop)
    {
        List<JobStatus> found = [];
        Page next = page;
        while (true)
        {
            ImmutableArray<JobStatus> read = await jobs.ListPageAsync(kind, next.Size, next.After, stop);
            found.AddRange(read.Where(matches));
            if (read.Length < next.Size || found.Count >= page.Size)
            {
                return [.. found.Take(page.Size)];
            }

            next = new Page(DefaultPageSize, (read[^1].Kind, read[^1].Id));
        }
    }

    private static JobState? StateOf(string? word) => word is null
        ? null
        : Enum.GetValues<JobState>().Cast<JobState?>()
            .FirstOrDefault(state => word.Equals($"{state}", StringComparison.OrdinalIgnoreCase))
            ?? throw CliException.Usage("AO-CLI-9003", $"--state is '{word}'.", $"Use one of {States}.");

    private static string Summary(ImmutableArray<JobStatus> all, JobStatus[] found, int shown, KeyPrefix root)
    {
        if (all.IsEmpty)
        {
            return $"There are no jobs under {root}.";
        }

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

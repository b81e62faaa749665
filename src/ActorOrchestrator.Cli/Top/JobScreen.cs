using System.Globalization;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace ActorOrchestrator.Cli.Top;

/// <summary>The jobs of <c>ao dev</c> at one moment.</summary>
/// <param name="Members">Those that were started here.</param>
/// <param name="Jobs">With their checkpoints.</param>
internal sealed record JobsView(ImmutableArray<MemberView> Members, ImmutableArray<JobStatus> Jobs)
{
    public ImmutableArray<EtcdMemberView> EtcdMembers { get; init; } = [];

    /// <summary>Null if the members run no entities.</summary>
    public AccountsView? Accounts { get; init; }

    /// <summary>What people type to start this program.</summary>
    public string Tool { get; init; } = "ao";

    /// <summary>The address of the web page; null for none.</summary>
    public string? Dashboard { get; init; }

    /// <summary>The living member with the most jobs; null if none lives.</summary>
    public string? Busiest => Members.Where(member => member.Exit is null).MaxBy(member => On(member).Count())?.Name;

    /// <summary>The jobs that run. etcd cannot know that a member was killed, so it still counts those.</summary>
    public IEnumerable<JobStatus> Running => Jobs.Where(job => job.State is JobState.Running)
        .Except(Members.Where(member => member.Exit is not null).SelectMany(On));

    /// <summary>How many jobs each living member has, such as "10 on n1, 10 on n2".</summary>
    public string Shares => string.Join(
        ", ", Members.Where(member => member.Exit is null).Select(member => $"{On(member).Count()} on {member.Name}"));

    public string Summary => $"{Running.Count()} of {Jobs.Length} jobs running: {Shares}.";

    public static long CountOf(JobStatus job) =>
        long.TryParse(job.Checkpoint, CultureInfo.InvariantCulture, out long count) ? count : 0;

    public IEnumerable<JobStatus> On(MemberView member) =>
        Jobs.Where(job => member.Name.Equals(job.Member, StringComparison.Ordinal));
}

/// <summary>Jobs on their members, as a screen full of text. Pure.</summary>
internal static class JobScreen
{
    /// <returns>Lines that fit. The keys stay when the screen is too low for all members.</returns>
    public static ImmutableArray<string> Draw(JobsView view, Screen screen, int height)
    {
        int living = view.Members.Count(member => member.Exit is null);
        JobStatus[] others = [.. view.Jobs.Except(view.Members.SelectMany(view.On))];
        IRenderable[] top =
        [
            new Text(
                $"{view.Running.Count()} of {view.Jobs.Length} jobs count and save · "
                + $"{living} of {view.Members.Length} members running",
                Drawing.Title),
            .. view.EtcdMembers.IsEmpty ? [] : (IRenderable[])[ClusterScreen.Etcd(view.EtcdMembers)],
            new Text(" "),
            .. view.Members.Select(member => Line(member, [.. view.On(member)])),
            .. others.GroupBy(job => job.Member ?? Values.Word(job.State), StringComparer.Ordinal)
                .Select(same => new Text($"  {UserText.Escape(same.Key)}  {Counts(same)}")),
        ];
        Paragraph keys = new Paragraph().Append("k", Drawing.Title).Append(" kills the busiest member · ");
        if (!view.EtcdMembers.IsEmpty)
        {
            keys.Append("e", Drawing.Title).Append(" etcd's leader · ");
        }

        keys.Append("r", Drawing.Title).Append(" starts it again · ")
            .Append("q", Drawing.Title).Append(" stops the cluster");
        IRenderable[] bottom =
        [
            keys, .. ClusterScreen.Page(view.Dashboard, Dashboard.Api.PageRoutes.Absence is null),
            new Text($"In another terminal:  {view.Tool} job list --root {CounterJobs.Root}"),
        ];
        string[] end = ["", .. bottom.SelectMany(line => Drawing.Lines(line, screen))];
        return
        [
            .. top.SelectMany(line => Drawing.Lines(line, screen)).Take(height - end.Length).Concat(end).Take(height),
        ];
    }

    /// <summary>The jobs as a part of another screen: a title and one line for each member, or only a summary if
    /// these need more than <paramref name="height"/> lines.</summary>
    public static ImmutableArray<string> Section(JobsView view, Screen screen, int height)
    {
        int width = screen.Width ?? Limits.Columns;
        if (view.Members.Length >= height)
        {
            return [Cells.Cut(view.Summary, width)];
        }

        string title = $"{view.Running.Count()} of {view.Jobs.Length} jobs running; each count is a saved checkpoint";
        IRenderable[] lines =
        [
            new Text(Cells.Cut(title, width), Drawing.Title),
            .. view.Members.Select(member => Line(member, [.. view.On(member)], width)),
        ];
        return [.. lines.Select(line => Drawing.Lines(line, screen)[0])];
    }

    private static Paragraph Line(MemberView member, JobStatus[] jobs, int width = int.MaxValue)
    {
        var line = new Paragraph();
        if (member.Exit is null)
        {
            line.Append($"○ {member.Name}  ", new Style(Color.Green));
            return AppendCut(jobs is [] ? "-" : Counts(jobs));
        }

        line.Append($"✕ {member.Name}  ended", new Style(Color.Maroon));
        return jobs is [] ? line : AppendCut($"; these move when its session expires:  {Counts(jobs)}");

        Paragraph AppendCut(string text) => line.Append(Cells.Cut(text, Math.Max(1, width - line.Length)));
    }

    private static string Counts(IEnumerable<JobStatus> jobs) => string.Join(
        "  ", jobs.Select(job => $"{UserText.Escape(job.Id)}={Values.ForPeople(JobsView.CountOf(job), default)}"));
}

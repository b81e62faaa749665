using System.Globalization;
using ActorOrchestrator.Cli.Dev;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace ActorOrchestrator.Cli.Top;

/// <summary>A cluster as a screen full of text. Pure: the same cluster and size give the same text.</summary>
internal static class ClusterScreen
{
    private const int BarLeast = 10;
    private const int BarMost = 40;

    // What stands behind the bar, with large numbers: so the bar keeps its length.
    private const int BehindBar = 68;

    // Lines that the jobs leave for schema changes and events, so that the layout does not jump when those appear.
    private const int LinesForNews = 2;

    /// <summary>Draws it.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="screen">Its width and colours.</param>
    /// <param name="height">Lines that there are; the oldest events give way first.</param>
    /// <returns>Lines that fit.</returns>
    public static ImmutableArray<string> Draw(ClusterView cluster, Screen screen, int height)
    {
        int width = screen.Width ?? Limits.Columns;
        MergeView merge = cluster.Merge;
        ImmutableArray<string> top =
        [
            .. Drawing.Lines(Head(cluster, width), screen),
            .. cluster.EtcdMembers.IsEmpty ? [] : Drawing.Lines(Etcd(cluster.EtcdMembers), screen),
            .. Drawing.Lines(Progress(cluster, width), screen),
            "",
            .. Drawing.Lines(MemberTable.Of(cluster.Members, width), screen),
            "",
        ];
        ImmutableArray<string> bars =
            merge.Subtasks.IsEmpty ? [] : Drawing.Lines(TaskBars.Of(merge, width), screen).Add("");
        ImmutableArray<string> bottom = [.. Drawing.Lines(Keys(cluster), screen)];
        int linesForChanges = int.MaxValue;
        if (cluster.Jobs is { } jobs)
        {
            if (jobs.Accounts is { } accounts)
            {
                top = top.Add(Cells.Cut(accounts.Summary, width));
            }

            int free = height - top.Length - bars.Length - bottom.Length - 1;
            ImmutableArray<string> section = JobScreen.Section(jobs, screen, free - LinesForNews);
            top = [.. top, .. section, ""];
            linesForChanges = free - section.Length - 1;
        }

        top = [.. top, .. bars, .. Changes(merge, screen, linesForChanges)];
        top = top[^1] is "" ? top : top.Add("");
        int room = Math.Clamp(height - top.Length - bottom.Length - 1, 0, Limits.EventsShown);
        IEnumerable<string> events = cluster.Events.TakeLast(room).Select(told => Cells.Cut(Event(told), width));
        return [.. top.Concat(events.Any() ? events.Append("") : []).Concat(bottom).Take(height)];
    }

    private static Paragraph Head(ClusterView cluster, int width)
    {
        Paragraph line = (cluster.Leader, cluster.LeaderFor, cluster.Lease) switch
        {
            ({ } leader, var time, _) => new Paragraph()
                .Append($"★ {leader.Member} leads", new Style(Color.Green, decoration: Decoration.Bold))
                .Append(time is null ? "" : $" for {Time(time.Value)}"),
            (_, null, _) => new Paragraph().Append("There is no leader yet", new Style(Color.Olive)),
            (_, { } time, null) => new Paragraph().Append($"No leader for {Time(time)}", new Style(Color.Maroon)),
            (_, { } time, { } lease) => new Paragraph().Append($"No leader for {Time(time)}", new Style(Color.Maroon))
                .Append($": the lease of {lease.Member} expires in about {Time(lease.Left)}"),
        };
        int running = cluster.Members.Count(member => member.Exit is null);
        string members = $" · {running} of {cluster.Members.Length} members running";
        string etcd = cluster.EtcdMembers.IsEmpty ? $" · etcd {cluster.Etcd}" : "";
        return line.Append(line.Length + members.Length + etcd.Length <= width ? members + etcd : members);
    }

    /// <summary>The members of etcd, in one line.</summary>
    public static Paragraph Etcd(ImmutableArray<EtcdMemberView> members)
    {
        Paragraph line = new Paragraph().Append("etcd");
        foreach (EtcdMemberView member in members)
        {
            Color color = member.Role switch
            {
                EtcdRole.Leads => Color.Green,
                EtcdRole.Waits => Color.Olive,
                EtcdRole.Ended => Color.Maroon,
                _ => Color.Default,
            };
            line.Append($" · {member.Name} :{member.Port} ").Append(Values.Word(member.Role), new Style(color));
        }

        return line;
    }

    private static Paragraph Progress(ClusterView cluster, int width)
    {
        (long done, long all) = (cluster.Merge.Events, cluster.Merge.EventsExpected);
        double part = all == 0 ? 0 : Math.Min(1, (double)done / all);
        string rate = cluster.Rate is { } speed ? $" · {Number((long)speed)}/s" : "";
        string left = cluster.TimeLeft is { } time ? $" · about {Time(time)} left" : "";
        string text = $" {TaskBars.Percent(part)}  {Number(done)} of {Number(all)} events{rate}{left}";
        int room = Math.Min(BarMost, width - BehindBar);
        Paragraph line = room < BarLeast ? new Paragraph() : TaskBars.Bar(part, room, Color.Green);
        return line.Append(room < BarLeast ? text.TrimStart() : text);
    }

    /// <summary>The schema changes that wait; each is cut to one line if they do not fit in full.</summary>
    private static string[] Changes(MergeView merge, Screen screen, int height)
    {
        string[] texts = [.. SchemaWords.Of(merge.Locks)];
        string[] inFull = [.. texts.SelectMany(text => Drawing.Lines(Change(text), screen))];
        if (inFull.Length <= height)
        {
            return inFull;
        }

        int width = (screen.Width ?? Limits.Columns) - Cells.Width($"{TaskBars.Waits} ");
        return [.. texts.Take(height).Select(text => Drawing.Lines(Change(Cells.Cut(text, width)), screen)[0])];
    }

    private static Paragraph Change(string text) =>
        new Paragraph().Append($"{TaskBars.Waits} ", new Style(Color.Olive)).Append(UserText.Escape(text));

    private static Rows Keys(ClusterView cluster)
    {
        var keys = new Paragraph();
        (string, string)[] etcd = cluster.EtcdMembers.IsEmpty ? [] : [("e", " etcd's · ")];
        foreach ((string key, string what) in (ReadOnlySpan<(string, string)>)
            [("k", " kills the leader · "), .. etcd, ("r", " starts it again · "), ("q", " stops the cluster")])
        {
            keys.Append(key, Drawing.Title).Append(what);
        }

        string jobs = cluster.Jobs is null ? "" : $"  or  {cluster.Tool} job list";
        string look = cluster.Merge.IsDone
            ? $"Merge complete. View it in another terminal:  {cluster.Tool} dm downstream tables orders"
            : $"In another terminal:  {cluster.Tool} dm status{jobs}";
        return new Rows((IRenderable[])[keys, .. Page(cluster.Dashboard, cluster.HasPage), new Text(look)]);
    }

    /// <summary>Where the web page is; nothing if it is turned off.</summary>
    public static IRenderable[] Page(string? address, bool hasPage) => address is null ? []
        : hasPage ? [new Paragraph().Append("In your browser:  ").Append(address, Drawing.Title)]
        : [new Text("This build has no web page: install Node.js 26 or later, then build again.")];

    private static string Event(NodeEvent told)
    {
        string at = told.At.ToString("HH:mm:ss", CultureInfo.InvariantCulture);
        return $"{at}  {told.Member}  {UserText.Escape(told.Text)}";
    }

    private static string Number(long number) => Values.ForPeople(number, default);

    private static string Time(TimeSpan time) => MemberTable.Time(time);
}

using System.Globalization;
using ActorOrchestrator.Cli.Output;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace ActorOrchestrator.Cli.Top;

/// <summary>The members of a cluster: who leads, who is gone, and who has taken over. Pure.</summary>
internal static class MemberTable
{
    // Shells and .NET add 128 to the signal that has ended a process.
    private const int Killed = 128 + 9;

    // Between ticks each reactor waits for something; a person sees only what lasts.
    private static readonly TimeSpan Waiting = TimeSpan.FromSeconds(1);

    // Later it is no news any more.
    private static readonly TimeSpan News = TimeSpan.FromSeconds(30);

    /// <summary>Draws them, each in one line.</summary>
    public static Table Of(ImmutableArray<MemberView> members, int width)
    {
        string[][] cells =
        [
            ["MEMBER", "PID", "SOURCE"],
            .. members.Select(member => (string[])
                [
                    member.Name, $"{member.ProcessId}",
                    member is { Source: "" } or { Exit: not null } ? "-" : UserText.Escape(member.Source),
                ]),
        ];
        int[] widths = [.. cells[0].Select((_, i) => cells.Max(row => Cells.Width(row[i])))];
        int rest = Math.Max(1, width - 1 - widths.Sum() - (4 * ColumnWidths.Gap));
        return Drawing.Table(
            [("", 1, false), .. widths.Select((wide, i) => (cells[0][i], (int?)wide, false)), ("", null, false)],
            members.Zip(cells.Skip(1), (member, row) => (IEnumerable<IRenderable>)
            [
                Mark(member), .. row.Select(cell => new Text(cell)),
                new Text(Cells.Cut(UserText.Escape(State(member)), rest)),
            ]));
    }

    /// <summary>Whole seconds, or minutes and seconds.</summary>
    public static string Time(TimeSpan time) => time.TotalSeconds < 60
        ? string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(time.TotalSeconds)} s")
        : string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(time.TotalMinutes)} min {time.Seconds} s");

    private static Text Mark(MemberView member) => member switch
    {
        { Exit: not null } => new Text("✕", new Style(Color.Maroon)),
        { IsSilent: false, Status.IsLeader: true } => new Text("★", new Style(Color.Green)),
        _ => new Text("○"),
    };

    private static string State(MemberView member) => member switch
    {
        { Exit: { } exit, EndedFor: var ago } =>
            $"{(exit == Killed ? "killed" : $"exited with {exit}")}{(ago is null ? "" : $" {Time(ago.Value)} ago")}",
        { TookOver: { } took } when took.Ago < News =>
            $"{member.State}; took over from {took.From} {Time(took.Ago)} ago",
        _ => member.WaitsFor(Waiting) is { } reason ? $"{member.State}; waiting: {reason}" : member.State,
    };
}

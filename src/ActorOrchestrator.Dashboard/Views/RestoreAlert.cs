using ActorOrchestrator.Api.Snapshots;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The one alert for all tasks and feeds that are held after a restore. Pure.</summary>
internal static class RestoreAlert
{
    private const int MaxNames = 20;

    /// <summary>Whether this alert stands for a problem with that code.</summary>
    public static bool Covers(string? code) => RestoreGuard.Code.Equals(code, StringComparison.Ordinal);

    public static IEnumerable<Concern> Of(Look look)
    {
        IEnumerable<string> tasks = look.Migration.Value is { Picture.View: var view } migration
            && view.Keys.Restore.IsHeld(view.Snapshot)
            ? migration.Tasks.Select(task => $"task {task.Task}")
            : [];
        string[] held =
            [.. tasks, .. look.Feeds.Value.Where(feed => Covers(feed.Code)).Select(feed => $"feed {feed.Feed}")];

        // The hold also applies to what is created later, so it is shown even after all that it held was removed.
        bool isReportedByMember = look.Members.Value.SelectMany(member => member.Status?.Trees ?? [])
            .Any(tree => tree.Troubles.Any(trouble => Covers(trouble.Code)));
        if (held is [] && !isReportedByMember)
        {
            yield break;
        }

        string names = held is [] ? "all new tasks and feeds" : string.Join(", ", held.Take(MaxNames));
        string more = held.Length > MaxNames ? $", and {held.Length - MaxNames} more" : "";
        yield return new Concern(
            Severity.Error, Area.Store, "etcd",
            $"etcd was restored from a backup, so these are held: {names}{more}. Every command given since the backup "
            + "may have been undone. Repeat those commands, then run `ao store release`.")
        {
            Code = RestoreGuard.Code,
        };
    }
}

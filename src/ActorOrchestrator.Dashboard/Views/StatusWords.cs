using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The words for the states of tasks, feeds and locks. The server chooses them, so that they describe the
/// whole object whatever part of it a page has, and so that a search finds what the page shows. Pure.</summary>
internal static class StatusWords
{
    // A dead process keeps its last report until its lease expires.
    private const string NotResponding = "not responding";

    /// <summary>The worst first.</summary>
    private static readonly ImmutableArray<string> Ranks =
        ["failed", "no worker", NotResponding, "retrying", "paused", "stopped", "new", "waiting", "running"];

    public static TaskInfo WithStatus(this TaskInfo task, Look look)
    {
        ImmutableArray<SubtaskInfo> subtasks = [.. task.Subtasks.Select(one => one with { Status = Of(one, look) })];
        HashSet<string> words = new(subtasks.Select(one => one.Status), StringComparer.Ordinal);
        string worst = Ranks.FirstOrDefault(words.Contains) ?? task.Summary.ToLowerInvariant();
        bool isChanging = task.State is not TaskState.Ready && TroubleOf(task.Health) is null;
        return task with { Subtasks = subtasks, Status = isChanging ? News.Word(task.State) : worst };
    }

    public static ChangefeedInfo WithStatus(this ChangefeedInfo feed, Look look)
    {
        bool isUnknown = feed.State is ChangeCapture.FeedState.Normal && IsSilent(feed.Capture, look);
        return feed with
        {
            Status = TroubleOf(feed.Health) ?? (isUnknown ? NotResponding : FeedStateText.Of(feed.State)),
        };
    }

    public static string Of(LockInfo found)
    {
        string word = found.State switch
        {
            _ when found.HasConflict => "conflict",
            "none" => "open",
            "skip-and-wait-for-redirect" => "waiting",
            var state => state,
        };
        return found.IsStuck ? $"{word}, stuck" : word;
    }

    private static string Of(SubtaskInfo subtask, Look look) => TroubleOf(subtask.Health) ?? subtask switch
    {
        { Stage: Stage.Running } when IsSilent(subtask.Worker, look) => NotResponding,
        { Stage: Stage.Running, Lock: not null } => "waiting",
        _ => News.Word(subtask.Stage),
    };

    private static string? TroubleOf(HealthState health) => health switch
    {
        HealthState.Failed => "failed",
        HealthState.NoWorker => "no worker",
        HealthState.Retrying => "retrying",
        _ => null,
    };

    // A member without an address cannot be asked, which says nothing about its health.
    private static bool IsSilent(string? member, Look look) => look.Members.Value.Any(one =>
        one is { Silence: not null, Address: not "" } && one.Member.Equals(member, StringComparison.Ordinal));
}

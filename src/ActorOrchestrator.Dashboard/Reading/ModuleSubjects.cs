using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Which tasks and feeds are shown for a cluster.</summary>
internal static class ModuleSubjects
{
    private const string TasksAbove = "/dm/";

    extension(Subject subject)
    {
        /// <summary>Null if no migration cluster is shown.</summary>
        public MigrationOptions? Migration => subject.Modules.OfType<TasksModule>().Single().OptionsOf(subject.Root);

        /// <summary>Null if no feeds are shown.</summary>
        public string? FeedCluster => subject.Modules.OfType<FeedsModule>().Single().ClusterOf(subject.Root);
    }

    /// <summary>The name of the migration cluster that a root implies; null if it implies none.</summary>
    public static string? TaskClusterOf(KeyPrefix root, bool showsTasksAndFeeds) =>
        ClusterOf(root, TasksAbove) ?? (showsTasksAndFeeds ? ClusterOf(root, FeedKeys.Above) : null);

    /// <summary>The name of the cluster of feeds that a root implies; null if it implies none.</summary>
    public static string? FeedClusterOf(KeyPrefix root, bool showsTasksAndFeeds) =>
        ClusterOf(root, FeedKeys.Above) ?? (showsTasksAndFeeds ? ClusterOf(root, TasksAbove) : null);

    /// <summary>The NAME of a root that is <paramref name="above"/> and NAME and a slash; else null.</summary>
    private static string? ClusterOf(KeyPrefix root, string above) =>
        root.Text.StartsWith(above, StringComparison.Ordinal) && root.Text[above.Length..] is [not '-', ..] rest
        && rest[..^1] is { Length: > 0 and < 64 } name
        && name.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter is '-')
            ? name
            : null;
}

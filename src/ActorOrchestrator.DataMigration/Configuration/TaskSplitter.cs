namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Makes the subtasks of a task (C2).</summary>
internal static class TaskSplitter
{
    /// <summary>One subtask for each instance, with all rules that it names.</summary>
    /// <param name="task">Without errors by <see cref="TaskCheck"/>.</param>
    /// <param name="sourceOf">The configuration of a source.</param>
    public static ImmutableArray<SubtaskConfig> Split(TaskConfig task, Func<string, SourceConfig?> sourceOf) =>
    [
        .. from instance in task.Instances
           let source = sourceOf(instance.SourceId)
               ?? throw new ArgumentException($"Source \"{instance.SourceId}\" has no configuration.", nameof(task))
           select Subtask(task, instance, source),
    ];

    private static SubtaskConfig Subtask(TaskConfig task, TaskInstance instance, SourceConfig source) =>
        new(task.Name, source.SourceId, task.TaskMode, task.ShardMode, task.StrictOptimisticShardMode, task.MetaSchema)
        {
            Form = SubtaskConfig.Format,
            Matching = task.CaseSensitive || source.CaseSensitive ? Matching.SameCase : Matching.AnyCase,
            Flavor = source.Flavor,
            From = source.From,
            Start = task.TaskMode is TaskMode.Incremental && source.Flavor is Flavors.EventLog
                ? LogStart.Of(instance)
                : "",
            OwnSettings = task.TaskMode is not TaskMode.Incremental && instance.Settings is { } settings
                ? settings with { Meta = null }
                : instance.Settings,
            To = task.TargetDatabase,
            Routes = [.. instance.RouteRules.Select(name => task.Routes[name])],
            Filter = instance.BlockAllowList is ""
                ? new BlockAllowList()
                : task.BlockAllowList[instance.BlockAllowList],
            EventFilters = [.. source.Filters, .. instance.FilterRules.Select(name => task.Filters[name])],
            ExpressionFilters = [.. instance.ExpressionFilters.Select(name => task.ExpressionFilter[name])],
        };
}

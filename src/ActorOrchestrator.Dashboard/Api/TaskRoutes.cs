using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Checking;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The tasks of a migration cluster.</summary>
internal static class TaskRoutes
{
    private const int SubtasksOfPagedTask = 20;

    public static void Map(RouteGroupBuilder tasks)
    {
        // Whoever may read can ask for the tables, so they cost the sources one visit at a time.
        var visit = new SemaphoreSlim(1);
        tasks.MapGet("", ListAsync).WithSummary("All tasks with their subtasks; with limit, the worst 20 of each.");
        tasks.MapGet("/{task}", async ([AsParameters] ClusterCall call, string task) =>
        {
            MigrationPicture now = (await call.MigrationAsync()).Picture;
            return MigrationViews.DetailOf(now, ClusterCall.Find(now.Tasks, one => one.Name, task, "task"));
        }).WithSummary("The file of one task, and its errors with their times.");
        tasks.MapGet("/{task}/subtasks", async (
            [AsParameters] ClusterCall call, [AsParameters] Paging page, string task) => page.Of(
                ClusterCall.Find(await TasksAsync(call), one => one.Task, task, "task").Subtasks,
                TextsOf, one => (int)one.Health))
            .WithSummary("The progress of one task on each source.");
        tasks.MapGet("/{task}/tables", ([AsParameters] ClusterCall call, string task) => TablesAsync(call, task, visit))
            .WithSummary("Connects to the servers of a task, and lists the tables that it moves.");
    }

    private static IEnumerable<object?> TextsOf(SubtaskInfo one) =>
        [one.Task, one.Source, one.Worker, one.Stage, one.Health, one.Status, one.Reason];

    private static async Task<IEnumerable<TaskInfo>> TasksAsync(ClusterCall call)
    {
        Look look = await call.LookAsync();
        return (await call.MigrationAsync()).Tasks.Select(task => task.WithStatus(look));
    }

    private static async Task<ImmutableArray<TaskInfo>> ListAsync(
        [AsParameters] ClusterCall call, [AsParameters] Paging page)
    {
        ImmutableArray<TaskInfo> tasks = page.Of(
            await TasksAsync(call), one => [one.Task, one.Status, .. one.Subtasks.SelectMany(TextsOf)],
            one => one.Task.Equals(page.Search, StringComparison.Ordinal) ? -1 : (int)one.Health);
        return page.Limit is null ? tasks : [.. tasks.Select(task => task with { Subtasks = Worst(task) })];

        // The search has chosen the task. It only orders the task's own rows.
        ImmutableArray<SubtaskInfo> Worst(TaskInfo task) =>
        [
            .. task.Subtasks.OrderByDescending(one => page.Matches(TextsOf(one))).ThenBy(one => one.Health)
                .Take(SubtasksOfPagedTask),
        ];
    }

    private static async Task<TaskTables> TablesAsync(ClusterCall call, string name, SemaphoreSlim visit)
    {
        MigrationPicture now = (await call.MigrationAsync()).Picture;
        TaskView task = ClusterCall.Find(now.Tasks, one => one.Name, name, "task");
        await visit.WaitAsync(call.Aborted());
        try
        {
            CheckVerdict found = await CommandCheck.TablesAsync(now, task, call.Aborted());
            return found.HasPassed
                ? new TaskTables(found.Lines)
                : throw new ApiException(
                    CheckVerdict.FailedCode, string.Join('\n', ["The tables cannot be listed.", .. found.Lines]),
                    StatusCodes.Status502BadGateway);
        }
        finally
        {
            visit.Release();
        }
    }
}

using ActorOrchestrator.Dashboard.Views;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The cron schedules. They are read on request: a program has few, and a next run must be current.</summary>
internal static class ScheduleRoutes
{
    private static readonly TimeSpan DeleteTimeout = TimeSpan.FromSeconds(45);

    public static void Map(RouteGroupBuilder schedules)
    {
        schedules.MapGet("", ListAsync).WithSummary("The schedules, with their next runs and their histories.");
        schedules.MapGet("/{schedule}", ShowAsync).WithSummary("One schedule.");
        schedules.MapPost("/{schedule}/{order}", CommandAsync)
            .WithSummary("Runs, pauses or resumes a schedule, or retries a failed run.");
        schedules.MapDelete("/{schedule}", DeleteAsync).WithSummary("Deletes a schedule with its history.");
    }

    private static async Task<ImmutableArray<ScheduleInfo>> ListAsync(
        [AsParameters] ClusterCall call, [AsParameters] Paging page)
    {
        ScheduleClient client = (await call.SubjectAsync()).Schedules();
        return page.Of(
            (await client.ListAsync(call.Aborted())).Select(ScheduleInfo.Of),
            one => [one.Name, one.State, one.Expression, one.TimeZone, one.Member, LastRunOf(one)],
            one => one.State is SchedulePhase.Failed or SchedulePhase.Stuck or SchedulePhase.Retrying
                || LastRunOf(one) is SchedulePhase.Retrying or ScheduleRunOutcome.Failed ? 0 : 1);
    }

    /// <summary>The word in the page's column "Last run".</summary>
    private static Enum? LastRunOf(ScheduleInfo schedule) => schedule.FailingSince is not null
        ? SchedulePhase.Retrying
        : schedule.History.FirstOrDefault(run => run.Outcome is not ScheduleRunOutcome.Skipped)?.Outcome;

    private static async Task<ScheduleInfo> ShowAsync([AsParameters] ClusterCall call, string schedule)
    {
        ScheduleClient client = (await call.SubjectAsync()).Schedules();
        return ScheduleInfo.Of(
            await client.GetStatusAsync(schedule, call.Aborted()) ?? throw ApiException.Missing("schedule", schedule));
    }

    private static async Task<NodeAnswer> CommandAsync(
        [AsParameters] ClusterCall call, string schedule, Word<ScheduleOrder> order, DateTimeOffset? dueAt,
        bool? dryRun)
    {
        if (dueAt is not null && order.Value is not ScheduleOrder.Retry)
        {
            throw ApiException.Invalid("Only the order retry takes the parameter dueAt.");
        }

        ScheduleClient client = (await call.SubjectAsync()).Schedules();
        ScheduleStatus found = await client.GetStatusAsync(schedule, call.Aborted())
            ?? throw ApiException.Missing("schedule", schedule);
        var change = new ScheduleChange(found, order.Value, dueAt);
        if (change.Refusal is { } why)
        {
            throw new ApiException(ScheduleChange.RefusalCode, why);
        }

        if (dryRun is true)
        {
            return NodeAnswer.Preview(change.Effect);
        }

        await change.SendAsync(client, call.Aborted());
        return new NodeAnswer("done", change.Effect);
    }

    private static async Task<NodeAnswer> DeleteAsync([AsParameters] ClusterCall call, string schedule, bool? dryRun)
    {
        ScheduleClient client = (await call.SubjectAsync()).Schedules();
        ScheduleStatus found = await client.GetStatusAsync(schedule, call.Aborted())
            ?? throw ApiException.Missing("schedule", schedule);
        if (dryRun is true)
        {
            return NodeAnswer.Preview(found.Deletion());
        }

        await client.DeleteAsync(schedule, call.Host.Time, DeleteTimeout, call.Aborted());
        return new NodeAnswer("done", found.Deletion());
    }
}

using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The cron schedules. They are read on request: a program has few, and a next run must be current.</summary>
internal static class ScheduleRoutes
{
    public static void Map(RouteGroupBuilder schedules)
    {
        schedules.MapGet("", ListAsync).WithSummary("All schedules, with their next runs and their histories.");
        schedules.MapPost("/{schedule}/{order}", CommandAsync).WithSummary("Runs, pauses or resumes a schedule.");
    }

    private static async Task<ImmutableArray<ScheduleInfo>> ListAsync([AsParameters] ClusterCall call)
    {
        ScheduleClient client = (await call.SubjectAsync()).Schedules();
        return [.. (await client.ListAsync(call.Aborted())).Select(ScheduleInfo.Of)];
    }

    private static async Task<NodeAnswer> CommandAsync(
        [AsParameters] ClusterCall call, string schedule, Word<ScheduleOrder> order, bool? dryRun)
    {
        ScheduleClient client = (await call.SubjectAsync()).Schedules();
        ScheduleStatus found = await client.GetStatusAsync(schedule, call.Aborted())
            ?? throw ApiException.Missing("schedule", schedule);
        var change = new ScheduleChange(found, order.Value);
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
}

using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.Scheduling.Placing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>What a migration cluster does, by its store alone: it needs no leader.</summary>
internal static class MigrationRoutes
{
    private const int MaxJournalEntries = 1_000;

    public static void Map(RouteGroupBuilder api)
    {
        api.MapGet("/sources", async ([AsParameters] ClusterCall call, [AsParameters] Paging page) => page.Of(
                (await call.MigrationAsync()).Sources,
                one => [one.Source, one.State, one.Worker, one.Reason ?? one.LastMove?.Cause, .. one.Tasks],
                one => one.State is SourceState.Served or SourceState.Disabled ? 1 : 0))
            .WithSummary("All sources, and their workers.");
        api.MapGet("/sources/{source}", async ([AsParameters] ClusterCall call, string source) =>
            ClusterCall.Find((await call.MigrationAsync()).Sources, one => one.Source, source, "source"))
            .WithSummary("One source.");
        api.MapGet("/sources/{source}/placement", PlacementAsync)
            .WithSummary("Which workers may serve a source, and why others may not.");
        api.MapGet("/workers", async ([AsParameters] ClusterCall call, [AsParameters] Paging page) => page.Of(
                (await call.MigrationAsync()).Picture.View.Workers.Select(MigrationViews.Of),
                TextsOf, one => one.Stage is WorkerStage.Offline ? 0 : 1))
            .WithSummary("All workers, and what they serve.");
        api.MapGet("/rebalance", RebalanceAsync).WithSummary("The moves that would even out the load on workers.");
        api.MapGet("/locks", async ([AsParameters] ClusterCall call, [AsParameters] Paging page) => page.Of(
                (await call.MigrationAsync()).Locks, TextsOf, one => one.IsStuck || one.HasConflict ? 0 : 1))
            .WithSummary("Schema changes that wait, with their steps or their columns.");
        api.MapGet("/operations", OperationsAsync)
            .WithSummary("Commands that take several steps, oldest first; with limit, running, then newest first.");
        api.MapGet("/journal", JournalAsync)
            .WithSummary("The last 1,000 decisions of leaders, oldest first; with limit, a page of all, newest first.");
    }

    private static IEnumerable<object?> TextsOf(LockInfo one) =>
    [
        one.Lock, one.Status, one.Mode, .. one.WaitsFor, .. one.Sources.Select(source => source.Source),
        .. one.Waits.SelectMany(wait => wait.Ddls.Add(wait.Reason)),
    ];

    private static IEnumerable<object?> TextsOf(JournalView one) =>
        [FormattableString.Invariant($"{one.At:u}"), one.Term, one.Subject, one.Cause, .. one.Explain];

    private static IEnumerable<object?> TextsOf(WorkerInfo one) =>
        [one.Worker, one.Stage, one.IsDraining ? "draining" : null, one.IsCordoned ? "cordoned" : null, .. one.Sources];

    private static async Task<ImmutableArray<PlacementInfo>> PlacementAsync(
        [AsParameters] ClusterCall call, string source)
    {
        MigrationPicture now = (await call.MigrationAsync()).Picture;
        SourceView found = ClusterCall.Find(now.View.Sources, one => one.Id, source, "source");
        var board = new PlacementBoard(now.View, now.Options, now.Now);
        return [.. Placement.Explain(board, found).Candidates.Select(MigrationViews.Of)];
    }

    private static async Task<ImmutableArray<MoveInfo>> RebalanceAsync([AsParameters] ClusterCall call)
    {
        MigrationPicture now = (await call.MigrationAsync()).Picture;
        return
        [
            .. RebalancePlan.Of(now.View.Keys, now.View.Snapshot, now.Options, now.Now).Moves
                .Select(move => new MoveInfo(move.Source, move.From, move.To)),
        ];
    }

    private static async Task<ImmutableArray<OperationInfo>> OperationsAsync(
        [AsParameters] ClusterCall call, [AsParameters] Paging page)
    {
        SchedulerView view = (await call.MigrationAsync()).Picture.View;
        IEnumerable<OperationInfo> all = OperationView.Of(view.Keys, view.Snapshot).Select(MigrationViews.Of);
        return page.Of(
            page.Limit is null ? all : all.Reverse(),
            one => [one.Kind, one.State, one.Step, one.Code, one.Result, .. one.On, .. one.Notes],
            one => one.State is OperationState.Running ? 0 : 1);
    }

    private static async Task<ImmutableArray<JournalEntry>> JournalAsync(
        [AsParameters] ClusterCall call, [AsParameters] Paging page, string? subject, DateTimeOffset? since)
    {
        SchedulerView view = (await call.MigrationAsync()).Picture.View;
        IEnumerable<JournalView> all = JournalView.Of(view.Keys, view.Snapshot).Where(entry => !(entry.At <= since));
        IEnumerable<JournalView> chosen = subject is null ? all
            : all.SelectMany(entry => entry.Parts)
                .Where(part => part.Subject.Equals(subject, StringComparison.Ordinal));
        IEnumerable<JournalView> found = page.Limit is null
            ? page.Of(chosen, TextsOf, _ => 0).TakeLast(MaxJournalEntries)
            : page.Of(chosen.Reverse(), TextsOf, _ => 0);
        return [.. found.Select(MigrationViews.Of)];
    }
}

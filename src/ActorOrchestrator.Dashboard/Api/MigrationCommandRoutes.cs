using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling.Placing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using static ActorOrchestrator.Dashboard.Api.DashboardApi;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>Commands for the leader of a migration cluster. A preview is decided by the leader's own rules.</summary>
internal static class MigrationCommandRoutes
{
    public static void Map(RouteGroupBuilder api)
    {
        api.MapPost("/sources/{source}/transfer", (
            [AsParameters] ClusterCall call, string source, string worker, bool? dryRun) => AskAsync(
                call, dryRun, new MigrationCommand.TransferSource(Name(source), worker),
                $"Source {Name(source)} moves to {worker}; its tasks pause during the move."))
            .WithSummary("Moves a source to another worker.");
        api.MapDelete("/sources/{source}", ([AsParameters] ClusterCall call, string source, bool? dryRun) => AskAsync(
                call, dryRun, new MigrationCommand.RemoveSource(Name(source)),
                MigrationFileRoutes.Effect($"Source {Name(source)}", "removed", dryRun)))
            .WithSummary("Removes a source that no task uses.");
        api.MapPost("/rebalance", RebalanceAsync).WithSummary("Carries out moves that GET /rebalance has proposed.");
        api.MapPost("/workers/{worker}/{order}", WorkerAsync).WithSummary("Cordons, uncordons or drains a worker.");
        api.MapPost("/tasks/{task}/{order}", TaskAsync).WithSummary("Pauses, resumes or stops a task.");
        api.MapPost("/operations/{operation}/cancel", CancelAsync)
            .WithSummary("Cancels an operation that has not passed its point of no return.");
        api.MapPost("/locks/{lock}/unlock", UnlockAsync).WithSummary("Resolves a lock that is stuck.");
    }

    private static Task<NodeAnswer> RebalanceAsync(
        [AsParameters] ClusterCall call, [FromQuery] string[] move, bool? dryRun) => AskAsync(
        call, dryRun, new MigrationCommand.Rebalance { Moves = [.. move] },
        $"These sources move, one by one: {string.Join(", ", move).Replace("=", " to ", StringComparison.Ordinal)}.");

    private static Task<NodeAnswer> CancelAsync([AsParameters] ClusterCall call, string operation, bool? dryRun) =>
        AskAsync(
            call, dryRun, new MigrationCommand.CancelOperation(Name(operation)),
            $"Operation {Name(operation)} is cancelled.");

    private static async Task<NodeAnswer> WorkerAsync(
        [AsParameters] ClusterCall call, string worker, Word<WorkerOrder> order, bool? dryRun)
    {
        string name = Name(worker);
        string effect = order.Value switch
        {
            WorkerOrder.Cordon => "keeps its sources, and gets no more.",
            WorkerOrder.Uncordon => "gets sources again.",
            _ when SourcesThatStay((await call.MigrationAsync()).Picture, name) is [_, ..] staying =>
                $"gets no more sources. It keeps {string.Join(", ", staying)} until another worker is eligible.",
            _ => "hands its sources over, and gets no more.",
        };
        var command = new MigrationCommand.PlanWorker(
            name, Cordon: order.Value is not WorkerOrder.Uncordon, Drain: order.Value is WorkerOrder.Drain);
        return await AskAsync(call, dryRun, command, $"Worker {name} {effect}");
    }

    private static string[] SourcesThatStay(MigrationPicture now, string name)
    {
        if (now.View.Worker(name) is not { } drained)
        {
            return [];
        }

        var board = new PlacementBoard(now.View, now.Options, now.Now);
        return
        [
            .. from source in drained.Sources
               where !now.View.Workers.Any(other => other != drained && board.May(source, other))
               select source.Id,
        ];
    }

    private static async Task<NodeAnswer> TaskAsync(
        [AsParameters] ClusterCall call, string task, Word<TaskOrder> order, [FromQuery] string[] source, bool? dryRun)
    {
        string which = $"Task {Name(task)}{(source is [] ? "" : $" on {string.Join(", ", source)}")}";
        if (dryRun is true)
        {
            // The page compares previews by their text, and another task of this name must not look the same.
            which += $" (revision {(await call.MigrationAsync()).Picture.RevisionOf(Name(task))})";
        }

        return await (order.Value switch
        {
            TaskOrder.Pause => SetAsync(Stage.Paused, "is paused until it is resumed"),
            TaskOrder.Resume => SetAsync(Stage.Running, "is resumed"),
            _ => AskAsync(
                call, dryRun, new MigrationCommand.StopTask(Name(task)) { Sources = [.. source] },
                $"{which} is stopped and removed; its migrated data and checkpoints are kept."),
        });

        Task<NodeAnswer> SetAsync(Stage stage, string effect) => AskAsync(
            call, dryRun, new MigrationCommand.SetTaskStage(Name(task), stage) { Sources = [.. source] },
            $"{which} {effect}.");
    }

    private static async Task<NodeAnswer> UnlockAsync(
        [AsParameters] ClusterCall call, string @lock, string? source, string? table, bool? execute, bool? force,
        bool? dryRun)
    {
        LockInfo found = ClusterCall.Find((await call.MigrationAsync()).Locks, one => one.Lock, @lock, "lock");
        var command = new MigrationCommand.Unlock(found.Lock);
        if (found.Mode is not ShardMode.Optimistic)
        {
            return await AskAsync(
                call, dryRun, command with { Owner = source ?? "", Force = force is true },
                $"{source ?? found.Waits[0].Source} executes {string.Join("; ", found.Waits[0].Ddls)}, and the others "
                + $"skip it{(force is true ? "; the lock is removed even if that fails" : "")}.");
        }

        LockWait wait = found.Waits.Where(one => (source ?? one.Source, table ?? one.Table) == (one.Source, one.Table))
            .ToArray() is [{ Table: not null } only] ? only
            : throw ApiException.Invalid("Name exactly one waiting table, by the parameters source and table.");
        bool isExecuted =
            execute ?? throw ApiException.Invalid("An optimistic lock needs execute=true or execute=false.");
        return await AskAsync(
            call, dryRun, command with { Source = wait.Source ?? "", Table = wait.Table ?? "", Execute = isExecuted },
            $"{wait.Table} of {wait.Source} {(isExecuted ? "executes" : "skips")} {string.Join("; ", wait.Ddls)}.");
    }

    /// <summary>Asks the leader, or says what it would answer.</summary>
    /// <exception cref="ApiException">It refuses.</exception>
    public static async Task<NodeAnswer> AskAsync(
        ClusterCall call, bool? dryRun, MigrationCommand command, string effect)
    {
        MigrationLook now = await call.MigrationAsync();
        if (dryRun is true)
        {
            return now.Picture.Rehearse(command) switch
            {
                Ruling.Refuse refuse => throw new ApiException(refuse.Code, Lines(refuse.Message, refuse.Details)),
                var ruling => NodeAnswer.Preview(Lines(effect, (ruling as Ruling.Accept)?.Notes ?? [])),
            };
        }

        var client = new MigrationClient((await call.SubjectAsync()).Etcd, now.Picture.Options, call.Host.Time)
        {
            By = $"{CallerOf(call.Http)}, by the dashboard",
        };
        return await client.AskAsync(command, cancellationToken: call.Aborted()) switch
        {
            MigrationReply.Accepted { Operation: "" } done => new NodeAnswer("done", Lines(effect, done.Notes)),
            MigrationReply.Accepted begun => new NodeAnswer(
                "started", Lines($"{effect} Operation {begun.Operation} is carrying it out.", begun.Notes)),
            MigrationReply.Refused refused =>
                throw new ApiException(refused.Code, Lines(refused.Message, refused.Details)),
            var other => throw new InvalidOperationException($"Unexpected reply {other}."),
        };
    }

    public static string Lines(string first, ImmutableArray<string> more) => string.Join('\n', [first, .. more]);

    private enum WorkerOrder
    {
        Cordon,
        Uncordon,
        Drain,
    }

    private enum TaskOrder
    {
        Pause,
        Resume,
        Stop,
    }
}

using ActorOrchestrator.Dashboard.Api.Describing;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.DataMigration.Configuration.Rules;
using ActorOrchestrator.DataMigration.MySql.Checking;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using static ActorOrchestrator.Dashboard.Api.MigrationCommandRoutes;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>Creates and updates sources and tasks from the files that <c>ao</c> takes. A dry run is their check.
/// </summary>
internal static class MigrationFileRoutes
{
    private const string Body = "body";

    private static readonly CheckVerdict Unchecked = new(HasPassed: true, []);

    public static void Map(RouteGroupBuilder api)
    {
        api.WithMetadata(new OpenApiDocument.TakesBytes());
        api.MapPost("/sources", AddSourceAsync)
            .WithSummary("Logs in to the source that the body has, as YAML or JSON, and adds it.");
        api.MapPut("/sources/{source}", UpdateSourceAsync)
            .WithSummary("Replaces the file of a source whose tasks are paused.");
        api.MapPost("/tasks", StartTaskAsync)
            .WithSummary("Checks the task that the body has, as YAML or JSON, and starts it.");
        api.MapPut("/tasks/{task}", UpdateTaskAsync).WithSummary("Checks and replaces the file of a paused task.");
    }

    /// <summary>Such as "Source east is added.", which a dry run must not say.</summary>
    public static string Effect(string subject, string done, bool? dryRun) =>
        $"{subject} {(dryRun is true ? "would be" : "is")} {done}.";

    private static async Task<NodeAnswer> AddSourceAsync(
        [AsParameters] ClusterCall call, string? worker, bool? check, bool? dryRun)
    {
        SourceConfig config = await ReadSourceAsync(call);
        CheckVerdict verdict = check is false ? Unchecked : await CommandCheck.RunAsync(config, call.Aborted());
        return await AskAsync(
            call, dryRun, new MigrationCommand.AddSource(config, worker ?? ""),
            Passed($"Source {config.SourceId}", "added", dryRun, verdict));
    }

    private static async Task<NodeAnswer> UpdateSourceAsync(
        [AsParameters] ClusterCall call, string source, bool? check, bool? dryRun)
    {
        SourceConfig config = await ReadSourceAsync(call);
        RequireName(source, config.SourceId);
        ClusterCall.Find((await call.MigrationAsync()).Sources, one => one.Source, source, "source");
        CheckVerdict verdict = check is false ? Unchecked : await CommandCheck.RunAsync(config, call.Aborted());
        return await AskAsync(
            call, dryRun, new MigrationCommand.UpdateSource(config),
            Passed($"Source {config.SourceId}", "updated", dryRun, verdict));
    }

    private static async Task<NodeAnswer> StartTaskAsync(
        [AsParameters] ClusterCall call, [FromQuery] string[] source, bool? removeMeta, bool? check, bool? dryRun)
    {
        MigrationPicture now = (await call.MigrationAsync()).Picture;
        var start = new MigrationCommand.StartTask(await ReadTaskAsync(call, now), removeMeta is true)
        {
            Sources = [.. source],
        };
        CheckVerdict verdict = check is false
            ? Unchecked
            : await CommandCheck.RunAsync(now, start, call.Aborted(), isStarting: dryRun is not true);
        return await AskAsync(call, dryRun, start, Passed($"Task {start.Config.Name}", "started", dryRun, verdict));
    }

    private static async Task<NodeAnswer> UpdateTaskAsync(
        [AsParameters] ClusterCall call, string task, [FromQuery] string[] source, bool? check, bool? dryRun)
    {
        MigrationPicture now = (await call.MigrationAsync()).Picture;
        var update = new MigrationCommand.UpdateTask(await ReadTaskAsync(call, now)) { Sources = [.. source] };
        RequireName(task, update.Config.Name);
        ClusterCall.Find(now.Tasks, one => one.Name, task, "task");
        CheckVerdict verdict = await CommandCheck.RunAsync(now, update, check is not false, call.Aborted());
        return await AskAsync(call, dryRun, update, Passed($"Task {update.Config.Name}", "updated", dryRun, verdict));
    }

    private static string Passed(string subject, string done, bool? dryRun, CheckVerdict verdict) => verdict.HasPassed
        ? Lines(Effect(subject, done, dryRun), verdict.Lines)
        : throw new ApiException(CheckVerdict.FailedCode, Lines($"{subject} has not passed the check.", verdict.Lines));

    private static async Task<SourceConfig> ReadSourceAsync(ClusterCall call)
    {
        SourceConfig source = await ReadAsync(call, (await call.MigrationAsync()).Picture, SourceFile.Read);
        RequireFullPath(source.From.Directory);
        return source;
    }

    private static async Task<TaskConfig> ReadTaskAsync(ClusterCall call, MigrationPicture now)
    {
        TaskConfig task = await ReadAsync(call, now, TaskFile.Read);
        Refuse(TaskCheck.Run(task, source => now.View.Source(source)?.Config));
        RequireFullPath(task.TargetDatabase.Kind is "files" ? task.TargetDatabase.Directory : "");
        return task;
    }

    private static async Task<T> ReadAsync<T>(
        ClusterCall call, MigrationPicture now, Func<string, string, FileContext, Parsed<T>> read)
        where T : class
    {
        var context = new FileContext { IsRemote = true, Key = now.Options.SecretKey };
        Parsed<T> parsed = ConfigFile.Read(await call.BodyAsync(), Body, (text, name) => read(text, name, context));
        Refuse(parsed.Errors);
        return parsed.Value!;
    }

    private static void Refuse(ImmutableArray<ConfigError> errors)
    {
        if (!errors.IsEmpty)
        {
            throw new ApiException(
                errors[0].Code,
                Lines("The file is invalid.", [.. errors.Select(one => $"{one.Code}  {one.Message} {one.Fix}")]),
                StatusCodes.Status400BadRequest);
        }
    }

    // A body has no folder, and that of this process means nothing to a worker.
    private static void RequireFullPath(string directory)
    {
        if (directory is not "" && !Path.IsPathRooted(directory))
        {
            throw ApiException.Invalid($"The directory {directory} is relative. Write its full path on the workers.");
        }
    }

    /// <exception cref="ApiException">The path and the file name different things.</exception>
    public static void RequireName(string segment, string inFile)
    {
        if (!DashboardApi.Name(segment).Equals(inFile, StringComparison.Ordinal))
        {
            throw ApiException.Invalid($"The path names {DashboardApi.Name(segment)}, and the file {inFile}.");
        }
    }
}

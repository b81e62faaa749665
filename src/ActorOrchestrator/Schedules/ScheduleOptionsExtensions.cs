using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator;

/// <summary>Adds cron schedules to an orchestrator.</summary>
public static class ScheduleOptionsExtensions
{
    private const string Utc = "UTC";

    /// <summary>Adds a schedule. Of the processes that have it, one runs it at a time.</summary>
    /// <remarks>The host does not start if the name, the expression, the time zone or an option is invalid.</remarks>
    /// <typeparam name="TTask">Created for each attempt, in a new scope of the container.</typeparam>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="name">Up to 64 letters, digits and hyphens; the same in every process.</param>
    /// <param name="expression">Minute, hour, day, month and weekday. Six fields begin with seconds.</param>
    /// <param name="timeZone">An IANA name, such as <c>Europe/Berlin</c>; null for UTC.</param>
    /// <param name="configure">Sets the policies for missed, overlapping and failing runs.</param>
    /// <example><code>o.AddSchedule&lt;WeeklyReport&gt;("report", "0 7 * * MON", "Europe/Berlin");</code></example>
    public static OrchestratorOptions AddSchedule<TTask>(
        this OrchestratorOptions options, string name, string expression, string? timeZone = null,
        Action<ScheduleOptions>? configure = null)
        where TTask : class, IScheduledTask =>
        options.AddSchedule(name, expression, RunAsync<TTask>, timeZone, configure);

    /// <summary>Adds a schedule whose work is a delegate. Of the processes that have it, one runs it at a time.
    /// </summary>
    /// <inheritdoc cref="AddSchedule{TTask}" path="/remarks"/>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="name">Up to 64 letters, digits and hyphens; the same in every process.</param>
    /// <param name="expression">Minute, hour, day, month and weekday. Six fields begin with seconds.</param>
    /// <param name="run">See <see cref="IScheduledTask.RunAsync"/>.</param>
    /// <param name="timeZone">An IANA name, such as <c>Europe/Berlin</c>; null for UTC.</param>
    /// <param name="configure">Sets the policies for missed, overlapping and failing runs.</param>
    public static OrchestratorOptions AddSchedule(
        this OrchestratorOptions options, string name, string expression,
        Func<ScheduledRun, CancellationToken, Task> run, string? timeZone = null,
        Action<ScheduleOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(name);
        ArgumentNullException.ThrowIfNull(expression);
        ArgumentNullException.ThrowIfNull(run);
        var policies = new ScheduleOptions();
        configure?.Invoke(policies);
        options.Schedules.Add(new ScheduleDefinition(name, expression, timeZone ?? Utc, policies, run));
        return options;
    }

    /// <summary>Deletes a schedule that an earlier version of the program has added, with its history and unsent
    /// commands.</summary>
    /// <remarks>The schedule keeps running until the last process that adds it has stopped. Nothing happens if there is
    /// no such schedule, so the call can stay in the program.</remarks>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="name">As it was in <c>AddSchedule</c>.</param>
    public static OrchestratorOptions RemoveSchedule(this OrchestratorOptions options, string name)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(name);
        options.RemovedSchedules.Add(name);
        return options;
    }

    private static Task RunAsync<TTask>(ScheduledRun run, CancellationToken cancel)
        where TTask : class, IScheduledTask =>
        ScopedCall.RunAsync<TTask>(run.Services, task => task.RunAsync(run, cancel));
}

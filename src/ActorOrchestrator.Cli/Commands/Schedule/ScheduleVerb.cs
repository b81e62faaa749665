using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Schedule;

/// <summary>A verb about one schedule.</summary>
internal abstract class ScheduleVerb : JobVerb
{
    private readonly Argument<string> _name = Required<string>("NAME", "The name, as in AddSchedule.");

    protected ScheduleVerb(string name, string what)
        : base(name, what, $"ao schedule {name} report --root /app/") => Add(_name);

    /// <summary>The noun with its verbs.</summary>
    public static new Command Tree() => new("schedule", "Lists, inspects and controls cron schedules.")
    {
        new ScheduleList(), new ScheduleShow(),
        new ScheduleCommand(ScheduleOrder.Run, "Requests an additional run now."),
        new ScheduleRetryCommand(),
        new ScheduleCommand(ScheduleOrder.Pause, "Stops a schedule until it is resumed, also across deploys."),
        new ScheduleCommand(ScheduleOrder.Resume, "Lets a paused schedule run again."),
        new ScheduleDelete(),
    };

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(
        Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string name = ScheduleViews.WithoutKind(call.Arguments.GetRequiredValue(_name));
        if (name is "")
        {
            throw CliException.Usage("AO-CLI-9003", "NAME may not be empty.", $"For example `{Example}`.");
        }

        var schedules = new ScheduleClient(etcd, call.Settings.Root);
        if (await schedules.GetStatusAsync(name, stop) is { } schedule)
        {
            return await RunAsync(call, schedules, schedule, stop);
        }

        await RequireRootAsync(call, etcd, stop);
        throw new CliException(
            Unknown, $"There is no schedule {name} under {call.Settings.Root}.", "Run `ao schedule list`.");
    }

    protected static Report ReportOf(ScheduleStatus schedule, string outcome, string text) =>
        Report.One(("schedule", schedule.Name), ("outcome", outcome), ("text", text));

    protected abstract Task<int> RunAsync(
        Call call, ScheduleClient schedules, ScheduleStatus schedule, CancellationToken stop);
}

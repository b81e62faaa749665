using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task wait</c>.</summary>
internal sealed class TaskWait : MigrationVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Option<bool> _caughtUp =
        Flag("--caught-up", "Also waits until the target has caught up with the sources' binlogs.");

    public TaskWait()
        : base("wait", "Waits until a task's full copy is loaded, up to --timeout.", "ao dm task wait orders")
    {
        Add(_task);
        Add(_caughtUp);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        string name = call.Arguments.GetRequiredValue(_task);
        TimeSpan timeout = ExplicitTimeout(call) ?? Timeout.InfiniteTimeSpan;
        using var progress = new ProgressPrinter(call);
        await store.Client.WaitAsync(name, TaskGoal.Loaded, timeout, progress, stop);
        bool catchesUp = call.Arguments.GetValue(_caughtUp);
        if (catchesUp)
        {
            await new TaskVerifier(store.Client, name) { Progress = progress }.WaitUntilCaughtUpAsync(timeout, stop);
        }

        return call.Print(Report.One(("task", name), ("state", catchesUp ? "caughtUp" : "loaded")) with
        {
            Sentence = catchesUp ? $"Task {name} has caught up." : $"The full copy of task {name} is in the target.",
        });
    }
}

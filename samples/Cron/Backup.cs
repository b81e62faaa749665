using ActorOrchestrator;

namespace Cron;

internal sealed class Backup(TextWriter output) : IScheduledTask
{
    public async Task RunAsync(ScheduledRun run, CancellationToken cancel)
    {
        await output.WriteLineAsync(
            $"{Environment.ProcessId}: backup for {run.DueAt:T}, attempt {run.Attempt}", cancel);
        await Task.Delay(TimeSpan.FromSeconds(2), run.Time, cancel);
    }
}

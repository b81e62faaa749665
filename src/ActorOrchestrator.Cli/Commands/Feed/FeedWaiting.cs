using ActorOrchestrator.ChangeCapture;

namespace ActorOrchestrator.Cli.Commands.Feed;

/// <summary>Runs one of the waits of <see cref="FeedClient"/> for <c>--wait</c>: prints its progress, and limits it to
/// <c>--timeout</c>.</summary>
internal static class FeedWaiting
{
    /// <exception cref="CliException">The time is up, or the feed has failed.</exception>
    public static async Task RunAsync(
        Call call, Func<Action<string>, CancellationToken, Task> wait, CancellationToken stop,
        TimeSpan? defaultTimeout = null)
    {
        TimeSpan limit = call.Settings.IsTimeoutGiven ? call.Settings.Timeout : defaultTimeout ?? call.Settings.Timeout;
        using var timeout = new CancellationTokenSource(limit, call.Shell.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        string? reason = null;
        try
        {
            await wait(waitingFor => call.Progress(reason = waitingFor), either.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new CliException(
                "AO-CLI-9205", $"Still in progress. {reason ?? "etcd has not answered."}",
                "Check `ao feed list`, or wait longer with --timeout.", ExitCodes.StillGoing);
        }
        catch (FeedException failure)
        {
            // The catalogue's advice may say that nothing was changed.
            throw new CliException(
                failure.Code, failure.Reason,
                "The change is stored. Fix the cause, then run `ao feed resume NAME`.");
        }

        if (reason is not null)
        {
            call.Progress("Done.");
        }
    }
}

using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Etcd.Channels;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>A token that fires when something is lost, without its owner waiting for those who listen.</summary>
/// <remarks>It is fired by timers and by streams, which nobody may hold up. What listeners throw is logged.</remarks>
/// <param name="singleThreaded">In virtual time, listeners run at once: there is no other thread.</param>
/// <param name="log">Gets what listeners throw.</param>
[SuppressMessage(
    "Design", "CA1001", Justification = "The source has no timer, and its token is read after everything has ended.")]
internal sealed partial class LossSignal(bool singleThreaded, ILogger log)
{
    private readonly CancellationTokenSource _source = new();

    public CancellationToken Token => _source.Token;

    /// <summary>Fires, once; the token says so when this returns.</summary>
    /// <param name="isUrgent">Whether listeners get a thread of their own instead of waiting for the pool. Linked
    /// tokens are listeners too, so work that fills the pool would otherwise not learn that it has to end.</param>
    public void Fire(bool isUrgent)
    {
        if (singleThreaded || _source.IsCancellationRequested)
        {
            Cancel();
        }
        else if (isUrgent)
        {
            _ = OwnThread.RunAsync(Cancel);

            // Cancel sets the token before it calls the first listener.
            SpinWait.SpinUntil(() => _source.IsCancellationRequested);
        }
        else
        {
            _ = CancelAsync();
        }
    }

    private void Cancel()
    {
        try
        {
            _source.Cancel();
        }
        catch (AggregateException failure)
        {
            LogListenerFailed(log, failure);
        }
    }

    private async Task CancelAsync()
    {
        try
        {
            await _source.CancelAsync().ConfigureAwait(false);
        }
        catch (AggregateException failure)
        {
            LogListenerFailed(log, failure);
        }
    }

    [LoggerMessage(
        EventId = 643,
        Level = LogLevel.Error,
        Message =
            "AO-ETC-0643 A listener of a lost session, leadership or lock threw; the others were still notified.")]
    private static partial void LogListenerFailed(ILogger log, Exception failure);
}

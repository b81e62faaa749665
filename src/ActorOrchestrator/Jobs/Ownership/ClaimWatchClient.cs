using ActorOrchestrator.Campaign;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Waits until another member's claim is gone.</summary>
internal sealed class ClaimWatchClient : IDisposable
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stop = new();

    /// <param name="host">Of the process.</param>
    /// <param name="claim">As it was read.</param>
    /// <param name="revision">Of that read.</param>
    /// <param name="onGone">Called on the loop when the claim is worth another try.</param>
    public ClaimWatchClient(JobHost host, KeyState claim, long revision, Action onGone) =>
        _ = WaitAsync(host, new FenceToken(claim.Key, claim.CreateRevision, claim.LeaseId), revision, onGone);

    public void Dispose() => _stop.Cancel();

    private async Task WaitAsync(JobHost host, FenceToken claim, long revision, Action onGone)
    {
        CancellationToken stop = _stop.Token;
        try
        {
            await KeyWatchClient.UntilGoneAsync(host.Setting.Etcd, claim, stop, revision).ConfigureAwait(false);
        }
        catch (Exception fault) when (fault is OperationCanceledException or ObjectDisposedException)
        {
            return;
        }
        catch (EtcdException)
        {
            // The claim is polled then. What etcd has against it shows in that request.
            await Task.Delay(RetryPause, host.Setting.Time, CancellationToken.None).ConfigureAwait(false);
        }

        host.Later(() =>
        {
            if (!stop.IsCancellationRequested)
            {
                onGone();
            }
        });
    }
}

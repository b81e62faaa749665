using ActorOrchestrator.Campaign;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator;

/// <summary>A <see cref="BackgroundService"/> that runs in one process at a time: the leader.</summary>
/// <remarks>
/// <para>
/// <b>Handover.</b> A leader that resigns, or whose host stops, releases the leadership when the service has ended or
/// <see cref="AdvancedOrchestratorOptions.ResignDrain"/> has elapsed. A leader that has lost contact with etcd cannot
/// be waited for: the next one may start while this service is still stopping. Use the fencing token for work that must
/// never be done twice.
/// </para>
/// <para>
/// <b>Failure.</b> An exception from <see cref="LeadAsync"/> stops the host, as with any background service, and
/// another process takes over.
/// </para>
/// </remarks>
/// <example>
/// <code>
/// services.AddLeaderElection("billing", o => o.UseEtcd("http://127.0.0.1:2379"));
/// services.AddHostedService&lt;Billing&gt;();
///
/// sealed class Billing(ILeadership leadership) : LeaderService(leadership)
/// {
///     protected override async Task LeadAsync(FenceToken token, CancellationToken over) { … }
/// }
/// </code>
/// </example>
public abstract class LeaderService : BackgroundService
{
    private readonly ILeadership _leadership;

    /// <param name="leadership">
    /// The leadership of the orchestrator or election that decides where the service runs.
    /// </param>
    protected LeaderService(ILeadership leadership)
    {
        ArgumentNullException.ThrowIfNull(leadership);
        _leadership = leadership;
    }

    /// <summary>Does the work of the leader. Called once for each tenure, and never while an earlier call runs.
    /// </summary>
    /// <param name="token">The fencing token of the tenure; it increases from leader to leader.</param>
    /// <param name="over">
    /// Fires when the process is no longer the leader, or should hand over. Returning earlier is fine: the process
    /// remains the leader.
    /// </param>
    protected abstract Task LeadAsync(FenceToken token, CancellationToken over);

    /// <inheritdoc/>
    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            FenceToken token = await _leadership.WaitAsync(stoppingToken).ConfigureAwait(false);
            CancellationToken tenure = _leadership.Tenure;
            using LeaderWork? work = (_leadership as ILeaderWorks)?.Begin();
            using var over = CancellationTokenSource.CreateLinkedTokenSource(
                stoppingToken, tenure, work?.Over ?? CancellationToken.None);
            if (!over.IsCancellationRequested && _leadership.Token == token)
            {
                await ServeAsync(token, over).ConfigureAwait(false);
            }
        }
    }

    private async Task ServeAsync(FenceToken token, CancellationTokenSource over)
    {
        try
        {
            await LeadAsync(token, over.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (over.IsCancellationRequested)
        {
            // So it was told.
        }

        // A service that has ended by itself stays ended until the next tenure.
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using (over.Token.UnsafeRegister(_ => ended.TrySetResult(), null).ConfigureAwait(false))
        {
            await ended.Task.ConfigureAwait(false);
        }
    }
}

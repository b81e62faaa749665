using ActorOrchestrator.Api.Leading;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator;

/// <summary>A <see cref="BackgroundService"/> that runs in one process at a time: where the leader is.</summary>
/// <remarks>
/// <para>
/// <b>Handing over.</b> A leader that resigns, or whose host stops, gives the leadership back when the service has
/// ended, or <see cref="OrchestratorOptions.ResignDrain"/> is over. A leader that has lost etcd cannot be waited for:
/// another one may begin while the service still ends. What must never be done twice carries the token.
/// </para>
/// <para><b>Failure.</b> What <see cref="LeadAsync"/> throws stops the host, as with every background service, and
/// another process leads.</para>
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

    /// <param name="leadership">Of the orchestrator or election whose leader it runs at.</param>
    protected LeaderService(ILeadership leadership)
    {
        ArgumentNullException.ThrowIfNull(leadership);
        _leadership = leadership;
    }

    /// <summary>Does the work of the leader. Called once for each tenure, and never while an earlier call runs.
    /// </summary>
    /// <param name="token">Proves the tenure: it grows from leader to leader.</param>
    /// <param name="over">Fires when the process does not lead any more, or is to hand over. Returning before is fine:
    /// the process remains the leader.</param>
    protected abstract Task LeadAsync(FenceToken token, CancellationToken over);

    /// <inheritdoc/>
    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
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

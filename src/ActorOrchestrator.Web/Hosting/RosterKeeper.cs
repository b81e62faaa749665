using System.Diagnostics;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard;

/// <summary>Keeps the own member in the <see cref="Roster"/> from its first session until it drains.</summary>
internal sealed class RosterKeeper(Subject subject, OwnMember own, TimeProvider time, ILogger log)
{
    private static readonly TimeSpan SessionPoll = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Retry = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Renewal = TimeSpan.FromHours(1);

    private bool _mayBeEntered;
    private string? _logged;

    /// <param name="leaving">Fires when the member drains, or its host stops.</param>
    public async Task RunAsync(CancellationToken leaving)
    {
        // Below an activity that is not recorded, polling leaves no traces.
        using Activity untraced = new Activity(nameof(Roster)).Start();
        while (!leaving.IsCancellationRequested)
        {
            await Task.Delay(await EnterAsync(), time, leaving).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        // A host that stops because its orchestrator cannot go on is not leaving in order.
        if (_mayBeEntered && own.Orchestrator is not Orchestrator { Failure: not null })
        {
            try
            {
                await subject.Roster.RemoveAsync(own.Name, CancellationToken.None);
            }
            catch (EtcdException failed)
            {
                log.RosterFailed(failed.Code, failed.Message);
            }
        }
    }

    // It is not cancelled: a put that is given up could arrive after the removal.
    private async Task<TimeSpan> EnterAsync()
    {
        try
        {
            // Without a session the key of this name may be that of another process.
            if ((await own.StatusAsync(CancellationToken.None)).Phase is not OrchestratorPhase.Running)
            {
                return SessionPoll;
            }

            _mayBeEntered = true;
            return await subject.Roster.EnterAsync(subject, own.Name, CancellationToken.None) ? Renewal : SessionPoll;
        }
        catch (TimeoutException)
        {
            return Retry; // The health checks tell of an orchestrator that does not answer.
        }
        catch (EtcdException failed)
        {
            if (!failed.Code.Equals(_logged, StringComparison.Ordinal))
            {
                _logged = failed.Code;
                log.RosterFailed(failed.Code, failed.Message);
            }

            return Retry;
        }
    }
}

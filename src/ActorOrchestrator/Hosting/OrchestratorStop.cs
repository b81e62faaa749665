using ActorOrchestrator.Context;
using Akka.Actor;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Hosting;

/// <summary>Drains an orchestrator, once, when its host or its actor system stops, however it was added.</summary>
/// <remarks>
/// A host stops its services one after the other, the web server first. The drain begins when it is the orchestrator's
/// turn, so requests that are under way still find a working member. One open stream could keep the web server busy
/// until the process is killed, so the drain begins after <see cref="AdvancedOrchestratorOptions.DrainDelay"/> at the
/// latest. It is bounded by its own timeouts alone: host and actor system both wait for it.
/// </remarks>
internal sealed class OrchestratorStop : IDisposable
{
    // The exit code of `ao node` for the same outcome.
    private const int CutOffExit = 6;

    private readonly Orchestrator _orchestrator;
    private readonly ActorSystem _system;
    private readonly IHostApplicationLifetime? _host;
    private readonly TaskCompletionSource _due = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ITimer _delay;
    private readonly CancellationTokenRegistration _stopping;
    private readonly Task _drained;

    public OrchestratorStop(Orchestrator orchestrator, ActorSystem system, IHostApplicationLifetime? host)
    {
        (_orchestrator, _system, _host) = (orchestrator, system, host);
        _drained = DrainWhenDueAsync();
        TimeSpan never = Timeout.InfiniteTimeSpan;
        TimeSpan delay = Setting.Options.Advanced.DrainDelay;
        _delay = Setting.Time.CreateTimer(_ => _due.TrySetResult(), null, never, never);
        _stopping = host?.ApplicationStopping.Register(() => _delay.Change(delay, never)) ?? default;

        TimeSpan needed = delay + Longest + Limits.StopTimeout;
        if (!DrainPhase.Add(system, $"drain-{orchestrator.Name}", needed, OnSystemStoppingAsync))
        {
            Setting.Telemetry.DrainPhaseShort(needed);
        }
    }

    private OrchestratorSetting Setting => _orchestrator.Setting;

    // After the reactors' time, the root waits for its trees, and then for its session.
    private TimeSpan Longest =>
        (Setting.Options.Advanced.ResignDrain > Setting.Options.DrainTimeout
            ? Setting.Options.Advanced.ResignDrain
            : Setting.Options.DrainTimeout)
        + (Limits.StopTimeout * 3);

    /// <summary>Begins the drain unless it has begun, and waits for its end.</summary>
    public Task DrainAsync()
    {
        _due.TrySetResult();
        return _drained;
    }

    public void Dispose()
    {
        _stopping.Dispose();
        _delay.Dispose();

        // A host that is disposed of without a stop has given its orchestrator up; its actor system must not wait.
        _due.TrySetCanceled();
    }

    private Task OnSystemStoppingAsync()
    {
        if (_host is null || _due.Task.IsCompleted || !DrainPhase.MayBeAheadOfHost(_system))
        {
            return DrainAsync();
        }

        // Akka's hook holds the signal back from the host until the system has ended. So the host is told here, and
        // stops in its own order while the system waits.
        _host.StopApplication();
        return _drained;
    }

    private async Task DrainWhenDueAsync()
    {
        await _due.Task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_due.Task.IsCanceled || await HandsOverAsync().ConfigureAwait(false))
        {
            return;
        }

        Setting.Telemetry.DrainCutOff();
        if (_host is not null && !_orchestrator.SharesProcess && Environment.ExitCode == 0)
        {
            Environment.ExitCode = CutOffExit;
        }
    }

    private async Task<bool> HandsOverAsync()
    {
        try
        {
            return await _orchestrator
                .AskAsync<IDrainReply>(new OrchestratorProtocol.Drain(), Longest, CancellationToken.None)
                .ConfigureAwait(false) is OrchestratorProtocol.Drained;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }
}

using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Services;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>One run of a member, from its start to its stop: the engine of the embedded server.</summary>
/// <remarks>Everything here is called inside the <see cref="Pump"/>.</remarks>
internal sealed class MemberProcess
{
    private readonly MemberClock _clock;

    /// <summary>Starts a member on what its disk holds.</summary>
    public MemberProcess(MemberSetting setting, ModelEtcdOptions options, MemberClock clock)
    {
        _clock = clock;
        Core = new MemberCore(setting with { Time = clock });

        // For the engine, 0 is no quota.
        long quota = options.QuotaBytes < 0 ? 0 : Math.Max(1, options.QuotaBytes);
        Services = new EtcdServices(
            Core,
            new ServiceOptions(options.Version, options.MaxTxnOps, new SpaceRules(quota), setting.Auth, clock)
            {
                MaxRequestBytes = options.MaxRequestBytes,
            });
    }

    public MemberCore Core { get; }

    public EtcdServices Services { get; }

    /// <summary>Lets one heartbeat interval pass for Raft, and the member look at its leases and its callers.</summary>
    public void Tick() => _clock.Tick();

    /// <summary>Stops it in good order, so that it starts again where it was.</summary>
    public void Stop()
    {
        Task stopped = Core.StopAsync();
        if (!stopped.IsCompletedSuccessfully)
        {
            throw new InvalidOperationException("A member did not stop at once.", stopped.Exception);
        }
    }

    /// <summary>Tells the cluster the name of a member that has joined it, as soon as there is a leader.</summary>
    public async ValueTask<bool> IntroduceAsync(EtcdEndpoint endpoint)
    {
        while (!Core.IsOver)
        {
            try
            {
                await Core.IntroduceAsync(endpoint.Host, [endpoint.ToString()]).ConfigureAwait(false);
                return true;
            }
            catch (RefusedException)
            {
                // No leader has answered in time, or the member has stopped.
            }
        }

        return false;
    }
}

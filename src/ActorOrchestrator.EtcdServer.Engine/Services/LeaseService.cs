using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Leases (etcd.md 18).</summary>
internal sealed class LeaseService(Answers answers, Quota quota)
{
    private readonly MemberCore _core = answers.Core;

    /// <summary>Makes a lease.</summary>
    public async ValueTask<Reply> GrantAsync(LeaseGrantRequest request, ServerCall call)
    {
        AuthCaller caller = answers.Admit(call, request);
        await quota.DemandAsync(QuotaCost.OfLease).ConfigureAwait(false);
        _core.Leases.Prepare(request);
        return new(await answers.ProposeAsync<LeaseGrantResponse>(
            new() { LeaseGrant = request }, caller, (response, header) => response.Header = header)
            .ConfigureAwait(false));
    }

    /// <summary>Ends a lease, and deletes its keys.</summary>
    public async ValueTask<Reply> RevokeAsync(LeaseRevokeRequest request, ServerCall call)
    {
        AuthCaller caller = answers.Admit(call, request);
        return new(await answers.ProposeAsync<LeaseRevokeResponse>(
            new() { LeaseRevoke = request }, caller, (response, header) => response.Header = header)
            .ConfigureAwait(false));
    }

    /// <summary>Tells what is left of a lease.</summary>
    public Reply TimeToLive(LeaseTimeToLiveRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.DemandRunning();
        LeaseTimeToLiveResponse response =
            _core.Leases.TimeToLive(request) ?? throw new RefusedException(EtcdErrorTexts.NotLeader);
        response.Header = answers.Header();
        return new(response);
    }

    /// <summary>Tells all leases.</summary>
    public Reply Leases(LeaseLeasesRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.DemandRunning();
        LeaseLeasesResponse response = _core.Leases.Leases();
        response.Header = answers.Header();
        return new(response);
    }

    /// <summary>Keeps leases alive for as long as the client asks.</summary>
    public async Task KeepAliveAsync(IServerStream stream)
    {
        while (await stream.ReadAsync().ConfigureAwait(false) is LeaseKeepAliveRequest request)
        {
            _core.DemandRunning();
            long ttl = await KeepAliveAsync(request.ID).ConfigureAwait(false);
            stream.Write(new(new LeaseKeepAliveResponse { Header = answers.Header(), ID = request.ID, TTL = ttl }));
            await stream.FlushAsync().ConfigureAwait(false);
        }
    }

    private async ValueTask<long> KeepAliveAsync(long id)
    {
        if (_core.Leases.KeepAlive(id) is { } ttl)
        {
            return ttl;
        }

        // What was written down of its remaining time counts no more.
        var anew = new LeaseCheckpointRequest { Checkpoints = { new LeaseCheckpoint { ID = id } } };
        await _core.ProposeAsync(new() { LeaseCheckpoint = anew }, AuthCaller.Server).ConfigureAwait(false);
        return _core.Leases.KeepAlive(id) ?? throw new RefusedException(EtcdErrorTexts.NotLeader);
    }
}

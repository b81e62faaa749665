using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;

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
    public async ValueTask<Reply> TimeToLiveAsync(LeaseTimeToLiveRequest request, ServerCall call)
    {
        AuthCaller caller = answers.Admit(call, request);
        var response = (LeaseTimeToLiveResponse)await _core.AskLeaderAsync(request).ConfigureAwait(false);

        // The leader may know keys of the lease that this member did not.
        _core.Auth.Check(caller, response);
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

    /// <summary>Keeps leases alive for as long as the client asks, and may. A refusal ends the stream.</summary>
    public async Task KeepAliveAsync(IServerStream stream, ServerCall call)
    {
        CancellationToken leaderLost = call.RequiresLeader ? _core.LeaderLost : CancellationToken.None;
        while (await stream.ReadAsync().ConfigureAwait(false) is LeaseKeepAliveRequest request)
        {
            if (leaderLost.IsCancellationRequested)
            {
                throw new RefusedException(EtcdErrorTexts.NoLeader);
            }

            answers.Admit(call, request);
            var response = (LeaseKeepAliveResponse)await _core.AskLeaderAsync(request).ConfigureAwait(false);
            response.Header = answers.Header();
            stream.Write(new(response));
            await stream.FlushAsync().ConfigureAwait(false);
        }
    }
}

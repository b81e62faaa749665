using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Watching;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Electing;

/// <summary>Elections for clients that have nothing but gRPC.</summary>
internal sealed class ElectionService(IEtcdServices services, IKeyEvents events, TimeProvider time)
{
    private readonly InnerCalls _calls = new(services);
    private readonly KeyQueue _queue = new(services, events, time);

    /// <summary>Serves Campaign, Proclaim, Leader and Resign.</summary>
    /// <inheritdoc cref="IEtcdServices.CallAsync"/>
    public async ValueTask<Reply> CallAsync(IMessage request, ServerCall call) => new(request switch
    {
        CampaignRequest campaign => await CampaignAsync(campaign, call).ConfigureAwait(false),
        ProclaimRequest proclaim => await ProclaimAsync(proclaim, call).ConfigureAwait(false),
        LeaderRequest leader => await LeaderAsync(leader, call).ConfigureAwait(false),
        ResignRequest resign => await ResignAsync(resign, call).ConfigureAwait(false),
        _ => throw new ArgumentException($"{request.Descriptor.Name} is not an election request.", nameof(request)),
    });

    /// <summary>Serves Observe: each leader and each of its values, in order (Q6). Never ends by itself.</summary>
    /// <inheritdoc cref="IEtcdServices.StreamAsync"/>
    public async Task ObserveAsync(IServerStream stream, ServerCall call)
    {
        if (await stream.ReadAsync().ConfigureAwait(false) is LeaderRequest request)
        {
            await new Observation(_calls, events, stream, call).RunAsync(request.Name).ConfigureAwait(false);
        }
    }

    private static LeaderKey Given(LeaderKey? leader) =>
        leader ?? throw new RefusedException(EtcdErrorTexts.LeaderFieldMissing);

    private async Task<CampaignResponse> CampaignAsync(CampaignRequest request, ServerCall call)
    {
        KeyQueue.Place place = await _queue.EnterAsync(request.Name, request.Lease, request.Value, call)
            .ConfigureAwait(false);
        return new CampaignResponse
        {
            Header = place.Header,
            Leader = new LeaderKey { Name = place.Name, Key = place.Key, Rev = place.Revision, Lease = place.Lease },
        };
    }

    // Q5. The key keeps the lease that it has.
    private async Task<ProclaimResponse> ProclaimAsync(ProclaimRequest request, ServerCall call)
    {
        LeaderKey leader = Given(request.Leader);
        var put = new PutRequest { Key = leader.Key, Value = request.Value, IgnoreLease = true };
        TxnResponse proclaimed = await _calls.AskAsync(
            EtcdMethods.Txn,
            QueueRecipe.IfCreatedAt(leader.Rev, leader.Key, new RequestOp { RequestPut = put }),
            call).ConfigureAwait(false);
        return proclaimed.Succeeded
            ? new ProclaimResponse { Header = proclaimed.Header }
            : throw new RefusedException(EtcdErrorTexts.ElectionNotLeader);
    }

    // Q5. Who is not the leader any more, has resigned.
    private async Task<ResignResponse> ResignAsync(ResignRequest request, ServerCall call)
    {
        LeaderKey leader = Given(request.Leader);
        TxnResponse resigned = await _calls.AskAsync(
            EtcdMethods.Txn, QueueRecipe.Resign(leader.Rev, leader.Key), call).ConfigureAwait(false);
        return new ResignResponse { Header = resigned.Header };
    }

    private async Task<LeaderResponse> LeaderAsync(LeaderRequest request, ServerCall call)
    {
        RangeResponse first = await _calls.AskAsync(
            EtcdMethods.Range, QueueRecipe.First(QueueRecipe.RangeOf(request.Name)), call).ConfigureAwait(false);
        return first.Kvs is [var leader, ..]
            ? new LeaderResponse { Header = first.Header, Kv = leader }
            : throw new RefusedException(EtcdErrorTexts.ElectionNoLeader);
    }
}

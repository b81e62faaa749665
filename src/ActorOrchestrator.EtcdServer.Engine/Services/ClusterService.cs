using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>The members of the cluster (etcd.md 19).</summary>
internal sealed class ClusterService(Answers answers)
{
    private readonly MemberCore _core = answers.Core;

    /// <summary>Tells all members.</summary>
    public Reply List(MemberListRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.DemandRunning();
        return new(new MemberListResponse { Header = _core.Header(0), Members = { _core.Members.All.Values } });
    }

    /// <summary>Has the leader add, remove, update or promote a member.</summary>
    public async ValueTask<Reply> ChangeAsync(IMessage request, ServerCall call)
    {
        answers.Admit(call, request);
        return new(Answers.WithHeader(await _core.AskLeaderAsync(request).ConfigureAwait(false), _core.Header(0)));
    }
}

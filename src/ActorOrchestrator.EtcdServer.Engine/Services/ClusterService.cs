using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>The members of the cluster (etcd.md 19).</summary>
internal sealed class ClusterService(Answers answers, TimeProvider time)
{
    private const int LearnersMax = 1;

    private readonly MemberCore _core = answers.Core;

    /// <summary>Tells all members.</summary>
    public Reply List(MemberListRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.DemandRunning();
        return new(new MemberListResponse { Header = _core.Header(0), Members = { _core.Members.All.Values } });
    }

    /// <summary>Adds a learner. It gets the log when it is started, which servers of ours cannot yet.</summary>
    public async ValueTask<Reply> AddAsync(MemberAddRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.Members.CheckAdd(request, LearnersMax);
        var member = new Member { ID = NewId(request.PeerURLs), IsLearner = true, PeerURLs = { request.PeerURLs } };
        MemberTable members =
            await _core.ChangeMembersAsync(MemberChangeKind.AddLearner, member).ConfigureAwait(false);
        return new(new MemberAddResponse
        {
            Header = _core.Header(0),
            Member = member,
            Members = { members.All.Values },
        });
    }

    /// <summary>Removes a member for ever.</summary>
    public async ValueTask<Reply> RemoveAsync(MemberRemoveRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.Members.CheckRemove(request.ID);
        MemberTable members = await _core.ChangeMembersAsync(
            MemberChangeKind.RemoveNode, new Member { ID = request.ID }).ConfigureAwait(false);
        return new(new MemberRemoveResponse { Header = _core.Header(0), Members = { members.All.Values } });
    }

    /// <summary>Changes where other members reach one.</summary>
    public async ValueTask<Reply> UpdateAsync(MemberUpdateRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        _core.Members.CheckUpdate(request);
        Member member = _core.Members.Find(request.ID).Clone();
        member.PeerURLs.Clear();
        member.PeerURLs.Add(request.PeerURLs);
        MemberTable members = await _core.ChangeMembersAsync(
            member.IsLearner ? MemberChangeKind.AddLearner : MemberChangeKind.AddVoter, member).ConfigureAwait(false);
        return new(new MemberUpdateResponse { Header = _core.Header(0), Members = { members.All.Values } });
    }

    /// <summary>Refuses: a learner would have to have the log first.</summary>
    public Reply Promote(MemberPromoteRequest request, ServerCall call)
    {
        answers.Admit(call, request);
        throw _core.Members.RefusalOfPromotion(request.ID);
    }

    // As etcd does it: whoever is added again at the same address is somebody else.
    private ulong NewId(IEnumerable<string> urls)
    {
        string text = $"{string.Join(',', urls.Order(StringComparer.Ordinal))} {_core.Identity.ClusterId:x} "
            + $"{time.GetUtcNow().ToUnixTimeMilliseconds()}";
        return BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }
}

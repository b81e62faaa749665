using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Users, roles and tokens (etcd.md 21).</summary>
internal sealed class AuthService(Answers answers, AuthProposals proposals)
{
    /// <summary>Answers any request of the service.</summary>
    public async ValueTask<Reply> CallAsync(IMessage request, ServerCall call)
    {
        AuthCaller caller = answers.Admit(call, request);
        if (request is AuthStatusRequest or AuthUserGetRequest or AuthUserListRequest or AuthRoleGetRequest
            or AuthRoleListRequest)
        {
            return new(Answers.WithHeader(answers.Core.Auth.Answer(request), answers.Header()));
        }

        InternalRaftRequest entry = await proposals.MakeAsync(request, call.Cancelled).ConfigureAwait(false);
        return new(await answers.ProposeAsync<IMessage>(
            entry, caller, (response, header) => Answers.WithHeader(response, header)).ConfigureAwait(false));
    }
}

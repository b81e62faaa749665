using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Users, roles and tokens (etcd.md 21).</summary>
internal sealed class AuthService(Answers answers, AuthProposals proposals)
{
    private const string HeaderField = "header";

    /// <summary>Answers any request of the service.</summary>
    public async ValueTask<Reply> CallAsync(IMessage request, ServerCall call)
    {
        AuthCaller caller = answers.Admit(call, request);
        if (request is AuthStatusRequest or AuthUserGetRequest or AuthUserListRequest or AuthRoleGetRequest
            or AuthRoleListRequest)
        {
            return new(WithHeader(answers.Core.Auth.Answer(request), answers.Header()));
        }

        InternalRaftRequest entry = await proposals.MakeAsync(request, call.Cancelled).ConfigureAwait(false);
        return new(await answers.ProposeAsync<IMessage>(
            entry, caller, (response, header) => WithHeader(response, header)).ConfigureAwait(false));
    }

    // Seventeen responses, seldom sent: looking the field up is cheaper to read than naming them all.
    private static IMessage WithHeader(IMessage response, ResponseHeader header)
    {
        FieldDescriptor field = response.Descriptor.FindFieldByName(HeaderField);
        field.Accessor.SetValue(response, header);
        return response;
    }
}

using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>What all services do alike: look who calls, propose, and put the header on.</summary>
internal sealed class Answers(MemberCore core)
{
    /// <summary>The member.</summary>
    public MemberCore Core => core;

    /// <summary>Puts the header on any response. For those that are seldom sent: it looks the field up.</summary>
    public static IMessage WithHeader(IMessage response, ResponseHeader header)
    {
        response.Descriptor.FindFieldByName("header").Accessor.SetValue(response, header);
        return response;
    }

    /// <summary>Finds out who calls, and whether he may.</summary>
    /// <exception cref="RefusedException">He may not, or nobody knows him.</exception>
    public AuthCaller Admit(ServerCall call, IMessage request)
    {
        AuthCaller caller = call.IsInternal ? AuthCaller.Server : core.Auth.CallerOf(call, request);
        core.Auth.Check(caller, request);
        return caller;
    }

    /// <summary>The header of an answer that shows what readers see now.</summary>
    public ResponseHeader Header() => core.Header(core.View.Revision);

    /// <summary>Applies a request, and puts the header on its response.</summary>
    /// <param name="request">With one request in it.</param>
    /// <param name="caller">Who asks.</param>
    /// <param name="setHeader">Sets the response's header.</param>
    public async ValueTask<T> ProposeAsync<T>(
        InternalRaftRequest request, AuthCaller caller, Action<T, ResponseHeader> setHeader)
        where T : class, IMessage
    {
        Applied applied = await core.ProposeAsync(request, caller).ConfigureAwait(false);
        var response = (T)applied.Response;
        setHeader(response, core.Header(applied.Revision));
        return response;
    }
}

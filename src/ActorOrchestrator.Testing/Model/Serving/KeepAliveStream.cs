using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.Testing.Model.Members;
using ActorOrchestrator.Testing.Virtual;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Serving;

/// <summary>Hands keep-alives to a member one after the other, so that each meets its own faults.</summary>
internal sealed class KeepAliveStream : IRequestStream
{
    private readonly ModelCall _call;
    private readonly Pulse _pulse;
    private readonly RequestQueue _requests;
    private VirtualWait? _waiting;
    private IMessage? _answer;

    public KeepAliveStream(ModelKernel kernel, ModelCall call)
    {
        _call = call;
        _pulse = kernel.Cluster.Pulse;
        Member = new MemberStream(kernel.Pump, call, OnReply, static () => false);
        _requests = new RequestQueue(kernel, call, AnswerAsync, () => Member.Push(null));
    }

    public MemberStream Member { get; }

    public void OnRequest(IMessage request) => _requests.Add(request);

    public void OnHalfClose() => _requests.HalfClose();

    public void OnGone() => _requests.Clear();

    private async Task<IMessage?> AnswerAsync(IMessage request)
    {
        VirtualWait waiting = _waiting = new VirtualWait();
        _pulse.AfterRequest();
        Member.Push(request);
        await waiting.Until(static () => { }, _call.Gone).ConfigureAwait(false);
        return _answer;
    }

    private void OnReply(Reply reply)
    {
        _answer = reply.ToMessage(LeaseKeepAliveResponse.Parser);
        _waiting?.Release();
    }
}

using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store member update</c>.</summary>
internal sealed class StoreMemberUpdate : EtcdMemberCommand
{
    private readonly PeerUrls _urls;

    public StoreMemberUpdate()
        : base("update", "Changes a member's peer URLs.",
            "ao store member update 8e9e05c52164694d --peer-urls http://db1:2380") => _urls = new PeerUrls(this);

    /// <inheritdoc/>
    protected override string Outcome => "has new peer URLs";

    /// <inheritdoc/>
    protected override async Task<IMessage> ChangeAsync(
        Call call, IEtcdClient etcd, ulong id, CancellationToken stop) =>
        await etcd.Cluster.MemberUpdateAsync(
            new MemberUpdateRequest { ID = id, PeerURLs = { _urls.Read(call.Arguments) } }, cancellationToken: stop);
}

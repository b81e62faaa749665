using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store member promote</c>.</summary>
internal sealed class StoreMemberPromote : EtcdMemberCommand
{
    public StoreMemberPromote()
        : base("promote", "Promotes a learner to a voting member.", "ao store member promote 8e9e05c52164694d")
    {
    }

    /// <inheritdoc/>
    protected override string Outcome => "is now a voting member";

    /// <inheritdoc/>
    protected override async Task<IMessage> ChangeAsync(
        Call call, IEtcdClient etcd, ulong id, CancellationToken stop) =>
        await etcd.Cluster.MemberPromoteAsync(id, cancellationToken: stop);
}

using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store member remove</c>.</summary>
internal sealed class StoreMemberRemove : EtcdMemberCommand
{
    public StoreMemberRemove()
        : base("remove", "Removes a member from etcd permanently.", "ao store member remove 8e9e05c52164694d")
    {
    }

    /// <inheritdoc/>
    protected override string Asks => "It will be removed permanently: it can only be added again as a new one.";

    /// <inheritdoc/>
    protected override string Outcome => "is removed";

    /// <inheritdoc/>
    protected override async Task<IMessage> ChangeAsync(
        Call call, IEtcdClient etcd, ulong id, CancellationToken stop) =>
        await etcd.Cluster.MemberRemoveAsync(id, cancellationToken: stop);
}

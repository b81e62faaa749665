using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store member list</c>.</summary>
internal sealed class StoreMemberList : Verb
{
    public StoreMemberList()
        : base("list", "Shows the members of etcd.", "ao store member list")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        MemberListResponse all = await etcd.Cluster.MemberListAsync(cancellationToken: stop);
        return call.Print(new Report(EtcdMembers.Columns, [.. all.Members.Select(EtcdMembers.Row)])
        {
            Message = all,
        });
    }
}

using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store move-leader</c>.</summary>
internal sealed class StoreMoveLeader : EtcdMemberCommand
{
    public StoreMoveLeader()
        : base("move-leader", "Transfers etcd leadership to another member.", "ao store move-leader 8e9e05c52164694d")
    {
    }

    /// <inheritdoc/>
    protected override string Asks => "It will become the leader; writes will pause briefly.";

    /// <inheritdoc/>
    protected override string Outcome => "leads";

    /// <inheritdoc/>
    protected override async Task<IMessage> ChangeAsync(Call call, IEtcdClient etcd, ulong id, CancellationToken stop)
    {
        // Only the leader itself gives the leadership away.
        foreach (EtcdEndpoint endpoint in call.Settings.Endpoints.Endpoints)
        {
            var one = new CallOptions { Endpoint = endpoint };
            StatusResponse status = await etcd.Maintenance.StatusAsync(one, stop);
            if (status.Leader == status.Header.MemberId)
            {
                return await etcd.Maintenance.MoveLeaderAsync(id, one, stop);
            }
        }

        throw new CliException(
            "AO-CLI-9121", $"None of {call.Settings.Endpoints} is the etcd leader.", exit: ExitCodes.Unreachable);
    }
}

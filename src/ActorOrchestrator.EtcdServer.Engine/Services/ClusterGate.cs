using System.Globalization;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>What a call has to pass because there are other members, so that the services need not know of them.
/// </summary>
internal sealed class ClusterGate(MemberCore core)
{
    /// <summary>Whether a call must wait for <see cref="CatchUpAsync"/> before it is answered.</summary>
    /// <param name="request">Null for a stream other than a backup or a range.</param>
    /// <param name="call">Who calls.</param>
    /// <exception cref="RefusedException">This member cannot serve it now; another one may.</exception>
    public bool MustCatchUp(IMessage? request, ServerCall call)
    {
        Standing standing = core.Standing;
        if (standing is Standing.OnlyVoter)
        {
            return false;
        }

        // A member without its first snapshot has no users either, and would show an empty store to all.
        if (standing is Standing.Outside && request is not StatusRequest)
        {
            throw new RefusedException(EtcdErrorTexts.NoLeader);
        }

        if (standing is Standing.Learner
            && request is not (StatusRequest or SnapshotRequest or RangeRequest { Serializable: true }))
        {
            // etcd's Go client goes on to another member only if the status is the one of its own release.
            throw new RefusedException(EtcdVersion.IsAtLeast(call.ClientApiVersion, 3, 6)
                ? EtcdErrorTexts.NotSupportedForLearner with { Status = GrpcStatusCode.FailedPrecondition }
                : EtcdErrorTexts.NotSupportedForLearner);
        }

        // What a member has found in its folder is shown only after the others had their chance to contradict it.
        if (!core.IsVerified && request is RangeRequest or TxnRequest && !call.IsInternal)
        {
            if (core.Progress.Leader != 0)
            {
                return true;
            }

            if (!core.IsCutOff && !IsLinearizableRead(request) && !IsWrite(request))
            {
                throw new RefusedException(EtcdErrorTexts.NoLeader);
            }
        }

        return call.RequiresLeader && core.Progress.Leader == 0
            ? throw new RefusedException(EtcdErrorTexts.NoLeader)
            : IsLinearizableRead(request) || IsIssuedLater(call.Token)
                || ((core.Progress.Leader == 0 || !core.IsVerified) && IsWrite(request));
    }

    /// <summary>Whether a stream must wait although there may be no leader: a watcher would take the events of a wrong
    /// folder for the cluster's, and continue behind them at another member.</summary>
    public bool MustVerify(EtcdMethod method) =>
        !core.IsVerified && (method == EtcdMethods.Watch || method == EtcdMethods.Observe);

    /// <inheritdoc cref="MemberCore.CatchUpAsync"/>
    public async ValueTask CatchUpAsync(IMessage? request, ServerCall call)
    {
        await core.CatchUpAsync().ConfigureAwait(false);
        if (IsWrite(request) && call.Cancelled.IsCancellationRequested)
        {
            // Its caller has gone, or this member stops. The error says that it was not proposed.
            throw new RefusedException(EtcdErrorTexts.NoLeader);
        }
    }

    // Without a leader these wait here, where they can still be given up, as in etcd.
    private static bool IsWrite(IMessage? request) =>
        request is PutRequest or DeleteRangeRequest or LeaseGrantRequest or LeaseRevokeRequest
        || (request is TxnRequest txn && !RequestCheck.IsReadOnly(txn));

    private static bool IsLinearizableRead(IMessage? request) => request switch
    {
        RangeRequest range => !range.Serializable,
        TxnRequest txn => RequestCheck.IsReadOnly(txn) && !RequestCheck.IsSerializable(txn),
        MemberListRequest list => list.Linearizable,
        AlarmRequest alarm => alarm.Action is AlarmRequest.Types.AlarmAction.Get,
        _ => request is LeaseLeasesRequest or AuthenticateRequest or AuthStatusRequest or AuthUserGetRequest
            or AuthUserListRequest or AuthRoleGetRequest or AuthRoleListRequest,
    };

    // A token ends in the index of the entry that has issued it, perhaps at a member that is ahead of this one.
    private bool IsIssuedLater(string? token) => token is not null
        && long.TryParse(token.AsSpan(token.LastIndexOf('.') + 1), CultureInfo.InvariantCulture, out long index)
        && index > core.Progress.Applied;
}

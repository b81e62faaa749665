using System.Collections.Frozen;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Electing;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Knows which service answers which method.</summary>
internal sealed class EtcdServices : IEtcdServices
{
    private readonly FrozenDictionary<EtcdMethod, Func<IMessage, ServerCall, ValueTask<Reply>>> _calls;
    private readonly FrozenDictionary<EtcdMethod, Func<IServerStream, ServerCall, Task>> _streams;

    /// <summary>Makes the services of a member.</summary>
    public EtcdServices(MemberCore core, ServiceOptions options)
    {
        var answers = new Answers(core);
        var quota = new Quota(core, options.QuotaBytes);
        var kv = new KvService(answers, options.OperationsMax, quota);
        var lease = new LeaseService(answers, quota);
        var cluster = new ClusterService(answers, options.Time);
        var maintenance = new MaintenanceService(answers, options.Version);
        var auth = new AuthService(answers, new AuthProposals(options.Auth, core.Auth));
        var election = new ElectionService(this, core.Watches, options.Time);
        var locks = new LockService(this, core.Watches, options.Time);
        var watches = new WatchAccess(answers);

        Dictionary<EtcdMethod, Func<IMessage, ServerCall, ValueTask<Reply>>> calls = new()
        {
            [EtcdMethods.Range] = (request, call) => new(kv.Range((RangeRequest)request, call)),
            [EtcdMethods.Put] = (request, call) => kv.PutAsync((PutRequest)request, call),
            [EtcdMethods.DeleteRange] = (request, call) => kv.DeleteRangeAsync((DeleteRangeRequest)request, call),
            [EtcdMethods.Txn] = (request, call) => kv.TxnAsync((TxnRequest)request, call),
            [EtcdMethods.Compact] = (request, call) => kv.CompactAsync((CompactionRequest)request, call),
            [EtcdMethods.LeaseGrant] = (request, call) => lease.GrantAsync((LeaseGrantRequest)request, call),
            [EtcdMethods.LeaseRevoke] = (request, call) => lease.RevokeAsync((LeaseRevokeRequest)request, call),
            [EtcdMethods.LeaseTimeToLive] =
                (request, call) => new(lease.TimeToLive((LeaseTimeToLiveRequest)request, call)),
            [EtcdMethods.LeaseLeases] = (request, call) => new(lease.Leases((LeaseLeasesRequest)request, call)),
            [EtcdMethods.MemberList] = (request, call) => new(cluster.List((MemberListRequest)request, call)),
            [EtcdMethods.MemberAdd] = (request, call) => cluster.AddAsync((MemberAddRequest)request, call),
            [EtcdMethods.MemberRemove] = (request, call) => cluster.RemoveAsync((MemberRemoveRequest)request, call),
            [EtcdMethods.MemberUpdate] = (request, call) => cluster.UpdateAsync((MemberUpdateRequest)request, call),
            [EtcdMethods.MemberPromote] = (request, call) => new(cluster.Promote((MemberPromoteRequest)request, call)),
            [EtcdMethods.Alarm] = (request, call) => maintenance.AlarmAsync((AlarmRequest)request, call),
            [EtcdMethods.Status] = (request, call) => new(maintenance.Status((StatusRequest)request, call)),
            [EtcdMethods.Defragment] =
                (request, call) => maintenance.DefragmentAsync((DefragmentRequest)request, call),
            [EtcdMethods.Hash] = (request, call) => new(maintenance.Hash((HashRequest)request, call)),
            [EtcdMethods.HashKV] = (request, call) => new(maintenance.HashKv((HashKVRequest)request, call)),
            [EtcdMethods.MoveLeader] = (request, call) => new(maintenance.MoveLeader((MoveLeaderRequest)request, call)),
            [EtcdMethods.Downgrade] = (request, call) => new(maintenance.Downgrade((DowngradeRequest)request, call)),
        };
        AddWhole(calls, auth, election, locks);
        _calls = calls.ToFrozenDictionary();
        _streams = new Dictionary<EtcdMethod, Func<IServerStream, ServerCall, Task>>
        {
            [EtcdMethods.Watch] = (stream, call) => core.Watches.ServeAsync(stream, call, watches),
            [EtcdMethods.LeaseKeepAlive] = (stream, _) => lease.KeepAliveAsync(stream),
            [EtcdMethods.Snapshot] = maintenance.SnapshotAsync,
            [EtcdMethods.Observe] = election.ObserveAsync,
        }.ToFrozenDictionary();
    }

    /// <inheritdoc/>
    public ValueTask<Reply> CallAsync(EtcdMethod method, IMessage request, ServerCall call) =>
        _calls.TryGetValue(method, out var answer) ? answer(request, call) : throw Unknown(method);

    /// <inheritdoc/>
    public Task StreamAsync(EtcdMethod method, IServerStream stream, ServerCall call) =>
        _streams.TryGetValue(method, out var serve) ? serve(stream, call) : throw Unknown(method);

    private static void AddWhole(
        Dictionary<EtcdMethod, Func<IMessage, ServerCall, ValueTask<Reply>>> calls, AuthService auth,
        ElectionService election, LockService locks)
    {
        foreach (EtcdMethod method in EtcdMethods.All.Where(method => !method.ResponseStreams))
        {
            Func<IMessage, ServerCall, ValueTask<Reply>>? whole = method.Service switch
            {
                "etcdserverpb.Auth" => auth.CallAsync,
                "v3electionpb.Election" => election.CallAsync,
                "v3lockpb.Lock" => locks.CallAsync,
                _ => null,
            };
            if (whole is not null)
            {
                calls.Add(method, whole);
            }
        }
    }

    // G12.
    private static RefusedException Unknown(EtcdMethod method) => new(
        EtcdErrorTexts.Unimplemented with { Text = $"unknown method {method.Name} for service {method.Service}" });
}

/// <summary>What the services are told by the options of the server.</summary>
/// <param name="Version">Shown to clients, which decide by it.</param>
/// <param name="OperationsMax">Of each list of a transaction.</param>
/// <param name="QuotaBytes">What the store may take; 0 for no limit.</param>
/// <param name="Auth">How passwords are hashed.</param>
/// <param name="Time">The clock.</param>
internal sealed record ServiceOptions(
    string Version, int OperationsMax, long QuotaBytes, AuthOptions Auth, TimeProvider Time);

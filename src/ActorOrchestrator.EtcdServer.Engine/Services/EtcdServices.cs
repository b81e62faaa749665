using System.Collections.Frozen;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Electing;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Knows which service answers which method.</summary>
internal sealed class EtcdServices : IEtcdServices
{
    private readonly FrozenDictionary<EtcdMethod, Func<IMessage, ServerCall, ValueTask<Reply>>> _calls;
    private readonly FrozenDictionary<EtcdMethod, Func<IServerStream, ServerCall, Task>> _streams;
    private readonly ClusterGate _gate;
    private readonly RangeStreamService _ranges;

    /// <summary>Makes the services of a member.</summary>
    public EtcdServices(MemberCore core, ServiceOptions options)
    {
        _gate = new ClusterGate(core);
        var answers = new Answers(core);
        _ranges = new RangeStreamService(answers, _gate, options.MaxRequestBytes);
        var quota = new Quota(core, options.Space, options.Log);
        core.OnTick = quota.Tick;
        var kv = new KvService(answers, options.OperationsMax, quota);
        var lease = new LeaseService(answers, quota);
        var cluster = new ClusterService(answers);
        var maintenance = new MaintenanceService(answers, options.Version, options.Space.QuotaBytes, quota);
        var auth = new AuthService(answers, new AuthProposals(options.Auth, () => core.Auth));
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
                (request, call) => lease.TimeToLiveAsync((LeaseTimeToLiveRequest)request, call),
            [EtcdMethods.LeaseLeases] = (request, call) => new(lease.Leases((LeaseLeasesRequest)request, call)),
            [EtcdMethods.MemberList] = (request, call) => new(cluster.List((MemberListRequest)request, call)),
            [EtcdMethods.MemberAdd] = cluster.ChangeAsync,
            [EtcdMethods.MemberRemove] = cluster.ChangeAsync,
            [EtcdMethods.MemberUpdate] = cluster.ChangeAsync,
            [EtcdMethods.MemberPromote] = cluster.ChangeAsync,
            [EtcdMethods.Alarm] = (request, call) => maintenance.AlarmAsync((AlarmRequest)request, call),
            [EtcdMethods.Status] = (request, call) => new(maintenance.Status((StatusRequest)request, call)),
            [EtcdMethods.Defragment] =
                (request, call) => maintenance.DefragmentAsync((DefragmentRequest)request, call),
            [EtcdMethods.Hash] = (request, call) => new(maintenance.Hash((HashRequest)request, call)),
            [EtcdMethods.HashKV] = (request, call) => maintenance.HashKvAsync((HashKVRequest)request, call),
            [EtcdMethods.MoveLeader] = (request, call) => maintenance.MoveLeaderAsync((MoveLeaderRequest)request, call),
            [EtcdMethods.Downgrade] = (request, call) => new(maintenance.Downgrade((DowngradeRequest)request, call)),
        };
        AddWhole(calls, auth, election, locks);
        _calls = calls.ToFrozenDictionary();
        _streams = new Dictionary<EtcdMethod, Func<IServerStream, ServerCall, Task>>
        {
            [EtcdMethods.Watch] = (stream, call) => core.Watches.ServeAsync(stream, call, watches),
            [EtcdMethods.LeaseKeepAlive] = lease.KeepAliveAsync,
            [EtcdMethods.Snapshot] = new SnapshotService(answers, options.Time).SnapshotAsync,
            [EtcdMethods.Observe] = election.ObserveAsync,
        }.ToFrozenDictionary();
    }

    /// <inheritdoc/>
    public ValueTask<Reply> CallAsync(EtcdMethod method, IMessage request, ServerCall call)
    {
        var answer = _calls.GetValueOrDefault(method) ?? throw Unknown(method);
        return _gate.MustCatchUp(request, call) ? CatchUpAndAnswerAsync(answer, request, call) : answer(request, call);
    }

    /// <inheritdoc/>
    public Task StreamAsync(EtcdMethod method, IServerStream stream, ServerCall call)
    {
        if (method == EtcdMethods.RangeStream)
        {
            // It passes the gate when its request is known, as a range does.
            return _ranges.ServeAsync(stream, call);
        }

        var serve = _streams.GetValueOrDefault(method) ?? throw Unknown(method);
        SnapshotRequest? backup = method == EtcdMethods.Snapshot ? new() : null;
        return _gate.MustCatchUp(backup, call) || _gate.MustVerify(method)
            ? CatchUpAndServeAsync(serve, stream, call)
            : serve(stream, call);
    }

    private async ValueTask<Reply> CatchUpAndAnswerAsync(
        Func<IMessage, ServerCall, ValueTask<Reply>> answer, IMessage request, ServerCall call)
    {
        await _gate.CatchUpAsync(request, call).ConfigureAwait(false);
        return await answer(request, call).ConfigureAwait(false);
    }

    private async Task CatchUpAndServeAsync(
        Func<IServerStream, ServerCall, Task> serve, IServerStream stream, ServerCall call)
    {
        await _gate.CatchUpAsync(null, call).ConfigureAwait(false);
        await serve(stream, call).ConfigureAwait(false);
    }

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
/// <param name="Space">What the store may take.</param>
/// <param name="Auth">How passwords are hashed.</param>
/// <param name="Time">The clock.</param>
internal sealed record ServiceOptions(
    string Version, int OperationsMax, SpaceRules Space, AuthOptions Auth, TimeProvider Time)
{
    /// <summary>Of a request. The chunks of a streamed range are no larger.</summary>
    public int MaxRequestBytes { get; init; } = int.MaxValue;

    public ILogger Log { get; init; } = NullLogger.Instance;
}

using System.Collections.Concurrent;
using System.Globalization;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Channels.Network;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Monitoring;

/// <summary>Asks etcd how it is, and follows its growth. Only the client's own endpoints are called.</summary>
/// <param name="etcd">The client.</param>
/// <param name="root">A key that its login may read. A refused read would count as a failure in etcd's metrics.</param>
/// <param name="time">The clock.</param>
internal sealed class StoreStatusClient(IEtcdClient etcd, KeyPrefix root, TimeProvider time)
{
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromMinutes(1);

    private readonly StoreGrowth _growth = new();
    private readonly ConcurrentDictionary<EtcdEndpoint, Probed> _probed = [];

    /// <summary>Where the leader stores its quota.</summary>
    public required string ReservedPath { get; init; }

    /// <inheritdoc cref="AdvancedOrchestratorOptions.AssumedQuotaBytes"/>
    public long AssumedQuotaBytes { get; init; } = StoreUsage.DefaultQuota;

    /// <summary>Works without a quorum, as far as an endpoint answers. Calls must not overlap.</summary>
    public async Task<StoreInfo> ReadAsync(StoreInfo before, CancellationToken stop)
    {
        ImmutableArray<EtcdEndpoint> all =
            [.. etcd.Status.Endpoints.Select(one => one.Endpoint).OrderBy(one => $"{one}", StringComparer.Ordinal)];
        StoreEndpoint[] endpoints = await Task
            .WhenAll(all.Select(endpoint => AskAsync(endpoint, hasOthers: all.Length > 1, stop))).ConfigureAwait(false);
        StoreInfo store = before with { Endpoints = [.. endpoints] };
        TimeSpan? left = store.Usage is { } usage ? _growth.Forecast(usage, time.GetElapsedTime(0)) : null;
        store = store with { FullAt = store.Usage is { IsNearlyFull: true } ? time.GetUtcNow() + left : null };
        if (endpoints.MaxBy(one => one.Status?.Term ?? -1) is not { Status: { } status } newest)
        {
            return store;
        }

        try
        {
            CallOptions call = At(all[Array.IndexOf(endpoints, newest)]);
            MemberListResponse list =
                await etcd.Cluster.MemberListAsync(linearizable: false, call, stop).ConfigureAwait(false);
            IEnumerable<Member> members = list.Members.OrderBy(one => one.Name, StringComparer.Ordinal);
            return store with { Members = [.. members.Select(member => MemberOf(member, status.Leader))] };
        }
        catch (EtcdException failed)
        {
            return store with { Endpoints = store.Endpoints.Replace(newest, Failed(newest, failed)) };
        }
    }

    private static StoreMember MemberOf(Member member, string? leader)
    {
        string id = Hex(member.ID) ?? "";
        StoreRole voter = id.Equals(leader, StringComparison.Ordinal) ? StoreRole.Leader : StoreRole.Follower;
        return new StoreMember(id, member.Name, member.IsLearner ? StoreRole.Learner : voter, [.. member.ClientURLs]);
    }

    private static StoreEndpoint Failed(StoreEndpoint endpoint, EtcdException failed) => endpoint with
    {
        Failure = failed.Message,
        IsDenied = failed.Status is GrpcStatusCode.PermissionDenied or GrpcStatusCode.Unimplemented,
    };

    private static CallOptions At(EtcdEndpoint endpoint) =>
        new() { Endpoint = endpoint, Deadline = StatusTimeout, Repeat = RepeatRule.Never };

    private static string? Hex(ulong id) => id == 0 ? null : id.ToString("x16", CultureInfo.InvariantCulture);

    private async Task<StoreEndpoint> AskAsync(EtcdEndpoint endpoint, bool hasOthers, CancellationToken stop)
    {
        Task<ImmutableArray<CertificateValidity>> certificates = ProbeAsync(endpoint, stop);
        var asked = new StoreEndpoint($"{endpoint}", Status: null, Failure: null);
        long began = time.GetTimestamp();
        try
        {
            StatusResponse status = await etcd.Maintenance.StatusAsync(At(endpoint), stop).ConfigureAwait(false);
            asked = asked with
            {
                Status = new StoreStatus(
                    Hex(status.Header.MemberId) ?? "", Hex(status.Leader), status.Version, status.Header.Revision,
                    (long)status.RaftTerm, (long)status.RaftIndex, (long)status.RaftAppliedIndex, status.DbSize,
                    status.DbSizeInUse, time.GetElapsedTime(began), [.. status.Errors])
                {
                    Usage = await UsageOfAsync(status, endpoint).ConfigureAwait(false),
                },
            };

            // A member that hears its leader but cannot answer has a normal status, and the other endpoints hide it.
            if (hasOthers && status is { Leader: not 0, IsLearner: false } && status.Leader != status.Header.MemberId)
            {
                var read = new RangeRequest { Key = ByteString.CopyFromUtf8(root.Text), CountOnly = true };
                _ = await etcd.Kv.RangeAsync(read, At(endpoint), stop).ConfigureAwait(false);
            }
        }
        catch (EtcdException failed)
        {
            asked = Failed(asked, failed);
        }

        if (asked is { IsDenied: true, Status: null })
        {
            asked = asked with { Space = await ReadSpaceAsync(endpoint, stop).ConfigureAwait(false) };
        }

        return asked with { Certificates = await certificates.ConfigureAwait(false) };
    }

    private async Task<StoreStatus> ReadSpaceAsync(EtcdEndpoint endpoint, CancellationToken stop)
    {
        ImmutableArray<string> alarms = [];
        try
        {
            AlarmResponse list = await etcd.Maintenance.AlarmAsync(new(), At(endpoint), stop).ConfigureAwait(false);
            alarms = [.. list.Alarms.Select(one => $"memberID:{one.MemberID} alarm:{NameOf(one.Alarm)}")];
        }
        catch (EtcdException)
        {
            // etcd 3.5.28 refuses this too, and an outage has its own alert.
        }

        StatusResponse? sizes =
            etcd is EtcdClient { Sizes: { } probe } ? await probe.ReadAsync(endpoint).ConfigureAwait(false) : null;
        return new StoreStatus(
            Member: "", Leader: null, Version: "", Revision: 0, Term: 0, Index: 0, AppliedIndex: 0, sizes?.DbSize ?? 0,
            sizes?.DbSizeInUse ?? 0, Took: default, alarms)
        {
            Usage = sizes is null ? null : await UsageOfAsync(sizes, endpoint).ConfigureAwait(false),
        };

        static string NameOf(AlarmType alarm) => alarm.ToString().ToUpperInvariant();
    }

    private async Task<StoreUsage> UsageOfAsync(StatusResponse status, EtcdEndpoint endpoint)
    {
        string key = new JobKeys(new ReservedKeys(root, ReservedPath).Root).Inbox.Quota;
        var quota = new StoreQuota(new EtcdCommitStore(etcd) { Call = At(endpoint) }, key, AssumedQuotaBytes);
        try
        {
            return await quota.UsageOfAsync(status).ConfigureAwait(false);
        }
        catch (EtcdException)
        {
            // The status must still show, for example the alarm of a corrupt store, which refuses reads.
            return StoreUsage.Of(status, AssumedQuotaBytes);
        }
    }

    // A probe that fails keeps what was seen before: an expired certificate is a reason for it to fail.
    private async Task<ImmutableArray<CertificateValidity>> ProbeAsync(EtcdEndpoint endpoint, CancellationToken stop)
    {
        if (!endpoint.Tls || etcd is not EtcdClient { Certificates: { } probe })
        {
            return [];
        }

        if (!_probed.TryGetValue(endpoint, out Probed? last) || time.GetElapsedTime(last.At) >= ProbeInterval)
        {
            ImmutableArray<CertificateValidity>? found = await probe.ReadAsync(endpoint, stop).ConfigureAwait(false);
            last = _probed[endpoint] = new Probed(time.GetTimestamp(), found ?? last?.Certificates ?? []);
        }

        return last.Certificates;
    }

    private sealed record Probed(long At, ImmutableArray<CertificateValidity> Certificates);
}

using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Asks etcd how it is. Only the client's own endpoints are called.</summary>
internal sealed class StoreReader(IEtcdClient etcd, TimeProvider time)
{
    /// <summary>Works without a quorum, as far as an endpoint answers.</summary>
    public async Task<StoreInfo> ReadAsync(StoreInfo before, CancellationToken stop)
    {
        ImmutableArray<EtcdEndpoint> all =
            [.. etcd.Status.Endpoints.Select(one => one.Endpoint).OrderBy(one => $"{one}", StringComparer.Ordinal)];
        StoreEndpoint[] endpoints = await Task.WhenAll(all.Select(endpoint => AskAsync(endpoint, stop)));
        if (endpoints.MaxBy(one => one.Status?.Term ?? -1) is not { Status: { } status } newest)
        {
            return before with { Endpoints = [.. endpoints] };
        }

        try
        {
            MemberListResponse list =
                await etcd.Cluster.MemberListAsync(
                    linearizable: false, At(all[Array.IndexOf(endpoints, newest)]), stop);
            return new StoreInfo(
                [
                    .. from member in list.Members.OrderBy(one => one.Name, StringComparer.Ordinal)
                       let id = Hex(member.ID) ?? ""
                       select new StoreMember(
                           id, member.Name,
                           member.IsLearner ? StoreRole.Learner
                           : id.Equals(status.Leader, StringComparison.Ordinal) ? StoreRole.Leader
                           : StoreRole.Follower,
                           [.. member.ClientURLs]),
                ],
                [.. endpoints]);
        }
        catch (EtcdException failed)
        {
            return before with
            {
                Endpoints = [.. endpoints.Select(one => one == newest ? one with { Failure = failed.Message } : one)],
            };
        }
    }

    private async Task<StoreEndpoint> AskAsync(EtcdEndpoint endpoint, CancellationToken stop)
    {
        long began = time.GetTimestamp();
        try
        {
            StatusResponse status = await etcd.Maintenance.StatusAsync(At(endpoint), stop);
            return new StoreEndpoint(
                $"{endpoint}",
                new StoreStatus(
                    Hex(status.Header.MemberId) ?? "", Hex(status.Leader), status.Version, status.Header.Revision,
                    (long)status.RaftTerm, (long)status.RaftIndex, (long)status.RaftAppliedIndex, status.DbSize,
                    status.DbSizeInUse, time.GetElapsedTime(began), [.. status.Errors]),
                Failure: null);
        }
        catch (EtcdException failed)
        {
            return new StoreEndpoint($"{endpoint}", Status: null, failed.Message);
        }
    }

    private static CallOptions At(EtcdEndpoint endpoint) =>
        new() { Endpoint = endpoint, Deadline = Limits.StatusWait, Repeat = RepeatRule.Never };

    private static string? Hex(ulong id) => KeyText.Hex(unchecked((long)id));
}

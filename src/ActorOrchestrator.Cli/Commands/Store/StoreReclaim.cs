using ActorOrchestrator.Cli.Commands.Endpoint;
using ActorOrchestrator.Cli.Output;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store reclaim</c>.</summary>
internal sealed class StoreReclaim() : EndpointVerb(
    "reclaim", "Frees space in a full etcd: compacts all history, defragments, and disarms NOSPACE.",
    "ao store reclaim --cluster")
{
    // Both take as long as the store is large; Ctrl+C ends the waiting.
    private static readonly CallOptions Patient = new() { Deadline = Timeout.InfiniteTimeSpan };

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        ImmutableArray<EtcdEndpoint> endpoints = await EndpointsAsync(call, etcd, stop);
        long revision = (await etcd.Maintenance.StatusAsync(cancellationToken: stop)).Header.Revision;
        var preview = new Report(["endpoint"], [.. endpoints.Select(endpoint => new Row(endpoint.ToString()))])
        {
            Note = $"The history before revision {revision} will be removed, for all clients of this etcd. Then these "
                + "members are defragmented one at a time; an etcd member serves no requests meanwhile.",
        };
        if (!await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        await CompactAsync(etcd, revision, stop);
        List<Answer<StatusResponse>> answers = [];
        foreach (EtcdEndpoint endpoint in endpoints)
        {
            answers.Add(await AskOneAsync(call, etcd, endpoint, (_, one) => DefragmentAsync(etcd, one, stop)));
        }

        // A member that was not defragmented is still full, and would raise its alarm again with the next write.
        ulong[] done =
            [.. answers.Select(answer => answer.Value).OfType<StatusResponse>().Select(one => one.Header.MemberId)];
        ulong[] left = await DisarmAsync(etcd, done, stop);
        IEnumerable<Row> rows = answers.Where(answer => answer.Value is not null)
            .Select(answer => new Row(answer.Endpoint.ToString(), answer.Value!.DbSize));
        call.Print(new Report(["endpoint", new("dbSize", "bytes")], [.. rows])
        {
            Note = left is []
                ? "There is no NOSPACE alarm now."
                : $"NOSPACE stays for the members {string.Join(", ", left.Select(id => $"{id:x}"))}, which were not "
                    + "defragmented. Run the command again with --cluster.",
        });
        int exit = Exit(call, [.. answers]);
        return exit is ExitCodes.Done && left is not [] ? ExitCodes.Unhealthy : exit;
    }

    private static async Task CompactAsync(IEtcdClient etcd, long revision, CancellationToken stop)
    {
        try
        {
            await etcd.Kv.CompactAsync(new CompactionRequest { Revision = revision, Physical = true }, Patient, stop);
        }
        catch (EtcdException refused) when (refused.Is(EtcdErrorTexts.Compacted))
        {
            // Nothing was written since the last compaction.
        }
    }

    private static async Task<StatusResponse> DefragmentAsync(IEtcdClient etcd, CallOptions one, CancellationToken stop)
    {
        await etcd.Maintenance.DefragmentAsync(one with { Deadline = Patient.Deadline }, stop);
        return await etcd.Maintenance.StatusAsync(one, stop);
    }

    /// <returns>The members whose alarms stay.</returns>
    private static async Task<ulong[]> DisarmAsync(IEtcdClient etcd, ulong[] reclaimed, CancellationToken stop)
    {
        MemberListResponse members = await etcd.Cluster.MemberListAsync(cancellationToken: stop);
        AlarmResponse found = await etcd.Maintenance.AlarmAsync(new AlarmRequest(), cancellationToken: stop);
        ulong[] full = [.. found.Alarms.Where(one => one.Alarm is AlarmType.Nospace).Select(one => one.MemberID)];
        ulong[] left = [.. full.Intersect(members.Members.Select(member => member.ID)).Except(reclaimed)];
        foreach (ulong member in full.Except(left))
        {
            await etcd.Maintenance.AlarmAsync(
                new AlarmRequest { Action = AlarmAction.Deactivate, MemberID = member, Alarm = AlarmType.Nospace },
                cancellationToken: stop);
        }

        return left;
    }
}

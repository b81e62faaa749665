using System.Collections.Concurrent;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Finds the members in etcd, and asks each how it is. Used by one look at a time.</summary>
internal sealed class MemberReader(Subject subject, MemberClient client, TimeProvider time)
{
    /// <summary>The last event that was read of each member, and of which process.</summary>
    private readonly ConcurrentDictionary<string, (int Process, long Id)> _seen = new(StringComparer.Ordinal);

    /// <summary>The members by their keys, without what they say themselves.</summary>
    public async Task<FoundMembers> FindAsync(CancellationToken stop)
    {
        var call = new CallOptions { Deadline = Limits.ReadWait };
        TxnResponse read = await Txn
            .Of(Some(subject.Members), Some(subject.Election), subject.Roster.Read(), Some(subject.Retrying))
            .CommitAsync(subject.Etcd.Kv, call, stop);
        long[] queue =
            [.. read.Responses[1].ResponseRange.Kvs.OrderBy(one => one.CreateRevision).Select(one => one.Lease)];
        IList<KeyValue> retrying = read.Responses[3].ResponseRange.Kvs;
        ClusterMember[] members = await Task.WhenAll(read.Responses[0].ResponseRange.Kvs.Select(async pair =>
        {
            MemberInfo info = subject.MemberOf(pair);
            LeaseTimeToLiveResponse lease =
                await subject.Etcd.Lease.TimeToLiveAsync(pair.Lease, keys: false, call, stop);
            return new ClusterMember(
                info.Id ?? KeyText.Of(pair.Key), info.Address ?? "", info.Version ?? "", info.StartedAt,
                Array.IndexOf(queue, pair.Lease) is >= 0 and var place ? place : null, KeyText.Hex(pair.Lease) ?? "")
            {
                Root = subject.Root.Text,
                Incarnation = info.Incarnation ?? "",
                FailingRetry = retrying.FirstOrDefault(one => one.Lease == pair.Lease)?.Value.ToStringUtf8(),
                LeaseRemaining = lease.TTL < 0 ? null : TimeSpan.FromSeconds(lease.TTL),
                LeaseTtl = lease.TTL < 0 ? null : TimeSpan.FromSeconds(lease.GrantedTTL),
            };
        }));
        IEnumerable<ClusterMember> distinct = members.DistinctBy(one => one.Member, StringComparer.Ordinal);
        IEnumerable<LostMember> lost =
            from copy in Roster.Lost(read.Responses[2].ResponseRange, read.Responses[0].ResponseRange)
            let info = subject.MemberOf(copy)
            select new LostMember(
                info.Id ?? KeyText.Of(copy.Key), subject.Root.Text, info.Address ?? "", info.StartedAt);
        return new([.. distinct.OrderBy(one => one.Member, StringComparer.Ordinal)], [.. lost], read.Header.Revision);

        static RequestOp Some(KeyRange range) =>
            Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = Limits.Members });
    }

    /// <summary>Asks those of its cluster, all at once. One that does not answer keeps what it last said.</summary>
    /// <returns>Them, and the events that they have not told before.</returns>
    public async Task<(ImmutableArray<ClusterMember> Members, ImmutableArray<NodeEvent> Events)> AskAsync(
        ImmutableArray<ClusterMember> members, ImmutableArray<ClusterMember> before, CancellationToken stop)
    {
        members = [.. members.Where(IsOfSubject)];
        var old = before.Where(IsOfSubject).ToDictionary(one => one.Member, StringComparer.Ordinal);
        foreach (string gone in _seen.Keys.Except(members.Select(one => one.Member), StringComparer.Ordinal))
        {
            _seen.TryRemove(gone, out _);
        }

        (ClusterMember Member, ImmutableArray<NodeEvent> Events)[] told = await Task.WhenAll(members.Select(async one =>
        {
            try
            {
                return await AskAsync(one, stop);
            }
            catch (Exception silent) when (!stop.IsCancellationRequested)
            {
                ClusterMember? last = old.GetValueOrDefault(one.Member);
                string why = silent.Message.TrimEnd('.');
                return (one with { Status = last?.Status, StatusAt = last?.StatusAt, Silence = why }, []);
            }
        }));
        return ([.. told.Select(one => one.Member)], [.. told.SelectMany(one => one.Events).OrderBy(one => one.At)]);
    }

    private bool IsOfSubject(ClusterMember member) => member.Root.Equals(subject.Root.Text, StringComparison.Ordinal);

    private async Task<(ClusterMember, ImmutableArray<NodeEvent>)> AskAsync(
        ClusterMember member, CancellationToken stop)
    {
        OwnMember? own = member.Member.Equals(subject.Own?.Name, StringComparison.Ordinal) ? subject.Own : null;
        NodeStatus status = own is null
            ? await client.GetAsync(member, "/status", ApiJson.Default.NodeStatus, stop)
            : await own.StatusAsync(stop).WaitAsync(Limits.StatusWait, time, stop);
        DateTimeOffset at = time.GetUtcNow();

        ImmutableArray<NodeQuarantine> aside = status.Trees.All(tree => tree.Quarantined == 0) ? []
            : own is null
                ? await client.GetAsync(member, "/quarantine", ApiJson.Default.ImmutableArrayNodeQuarantine, stop)
            : await own.QuarantineAsync(stop).WaitAsync(Limits.StatusWait, time, stop);
        (int process, long seen) = _seen.GetValueOrDefault(member.Member);
        long after = process == status.ProcessId ? seen : 0;
        ImmutableArray<NodeEvent> events = own?.Log.After(after).Events ?? await client.GetAsync(
            member, FormattableString.Invariant($"/events?after={after}"), ApiJson.Default.ImmutableArrayNodeEvent,
            stop);
        _seen[member.Member] = (status.ProcessId, events is [.., var last] ? last.Id : after);
        return (member with { Status = status, StatusAt = at, Silence = null, Quarantine = aside }, events);
    }
}

/// <summary>The members of a cluster at one revision, and those that it has lost.</summary>
internal sealed record FoundMembers(
    ImmutableArray<ClusterMember> Members, ImmutableArray<LostMember> Lost, long Revision);

using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;

namespace ActorOrchestrator.Cluster.Forming;

/// <summary>Makes a node a member: it is listed in etcd first, and asks Akka only then (decision 0014).</summary>
internal sealed class JoinService(
    SharedClient shared, FormationSettings settings, RosterClient list, IMembership cluster)
{
    private readonly LogPace _pace = new(shared.Time);
    private volatile string _reason = "it has not heard from etcd yet.";
    private int _silentRounds;

    /// <summary>Why it is not a member yet, as the end of a sentence.</summary>
    public string Reason => _reason;

    /// <summary>What its entry ends with; null without <see cref="FormationSettings.MemberTtl"/>.</summary>
    public EtcdSession? Session { get; private set; }

    /// <returns>The id of the cluster; null if joining has timed out, or the session was lost meanwhile.</returns>
    public async Task<string?> JoinAsync(CancellationToken stop)
    {
        string id = await EnterAsync(stop).ConfigureAwait(false);
        _reason = "it is listed in etcd, and is waiting for a member to accept it.";
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, Session?.Lost ?? default);
        try
        {
            return await IsWelcomedAsync(id, either.Token).ConfigureAwait(false) ? id : null;
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <summary>Makes <see cref="Session"/> one that is not known to be lost.</summary>
    /// <returns>Its lease; 0 without a TTL.</returns>
    public async Task<long> LeaseAsync()
    {
        Session = settings.MemberTtl is { } ttl ? await shared.SessionAsync(ttl).ConfigureAwait(false) : null;
        return Session?.LeaseId ?? 0;
    }

    private async Task<bool> IsWelcomedAsync(string id, CancellationToken stop)
    {
        bool isFounder = id.Equals($"{cluster.Self}", StringComparison.Ordinal);
        for (long began = shared.Time.GetTimestamp(); !cluster.Joined.IsCompleted;)
        {
            NodeId? seed = isFounder ? cluster.Self : await FindSeedAsync(id, stop).ConfigureAwait(false);

            // A process that was paused gets here before its session's timer, and may no longer be listed.
            if (shared.Time.GetElapsedTime(began) >= settings.JoinTimeout || Session is { IsLost: true })
            {
                return false;
            }

            if (seed is { Address: var address })
            {
                cluster.Join(address);
            }

            await cluster.Joined.WaitAsync(Limits.JoinRetry, shared.Time, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            stop.ThrowIfCancellationRequested();
        }

        shared.Log.Joined(settings.Name, cluster.Self.Address);
        return true;
    }

    private async Task<string> EnterAsync(CancellationToken stop)
    {
        while (true)
        {
            try
            {
                if (await StepAsync(stop).ConfigureAwait(false) is { } id)
                {
                    return id;
                }
            }
            catch (EtcdException failure)
            {
                _reason = $"etcd does not answer: {failure.Message}";
                await shared.BackOffAsync("Formation", failure, stop).ConfigureAwait(false);
            }
        }
    }

    /// <returns>The id of the cluster, once this node is listed.</returns>
    private async Task<string?> StepAsync(CancellationToken stop)
    {
        Roster roster = await list.ReadAsync(isWhole: true, stop).ConfigureAwait(false);
        switch (JoinPlan.Of(roster, cluster.Self, settings.MayFound))
        {
            case JoinPlan.JoinSelf:
                shared.Log.Founding(settings.Name);
                return roster.Id;
            case JoinPlan.Join join:
                return join.ClusterId;
            case JoinPlan.Forget past:
                await list.ForgetAsync(past.Entry, stop).ConfigureAwait(false);
                break;
            case JoinPlan.Found:
                await list.FoundAsync(await LeaseAsync().ConfigureAwait(false), stop).ConfigureAwait(false);
                break;
            case JoinPlan.Probe probe when roster.Id is not null
                && await FirstMemberAsync(probe.Others, stop).ConfigureAwait(false) is { } member:
                await list.EnterAsync(roster, member, await LeaseAsync().ConfigureAwait(false), stop)
                    .ConfigureAwait(false);
                break;
            case JoinPlan.Probe probe:
                await WaitAsync(Silent(probe.Others), stop).ConfigureAwait(false);
                break;
            default:
                await WaitAsync("etcd lists no member, and new-cluster is off.", stop).ConfigureAwait(false);
                break;
        }

        return null;
    }

    private async Task<NodeId?> FindSeedAsync(string id, CancellationToken stop)
    {
        try
        {
            Roster roster = await list.ReadAsync(isWhole: true, stop).ConfigureAwait(false);
            ImmutableArray<RosterEntry> others = id.Equals(roster.Id, StringComparison.Ordinal)
                ? roster.Entries.RemoveAll(entry => entry.Node == cluster.Self)
                : [];
            if ((await FirstMemberAsync(others, stop).ConfigureAwait(false))?.Node is not { } seed)
            {
                return null;
            }

            shared.Log.Joining(seed.Address, settings.Name);
            return seed;
        }
        catch (EtcdException failure)
        {
            await shared.BackOffAsync("Formation", failure, stop).ConfigureAwait(false);
            return null;
        }
    }

    private async Task<RosterEntry?> FirstMemberAsync(ImmutableArray<RosterEntry> entries, CancellationToken stop)
    {
        async Task<RosterEntry?> AskAsync(RosterEntry entry) =>
            entry.Node is { } node && await cluster.AnswersAsync(node, stop).ConfigureAwait(false) ? entry : null;

        await foreach (Task<RosterEntry?> answer in Task.WhenEach(entries.Select(AskAsync)).ConfigureAwait(false))
        {
            if (await answer.ConfigureAwait(false) is { } member)
            {
                return member;
            }
        }

        return null;
    }

    private string Silent(ImmutableArray<RosterEntry> others)
    {
        string Names(ImmutableArray<RosterEntry> entries) =>
            string.Join(", ", entries.Take(Limits.NodesShown).Select(entry => entry.Key[list.Nodes.Length..]))
            + (entries.Length > Limits.NodesShown ? " and more" : "");

        ImmutableArray<RosterEntry> lasting = others.RemoveAll(entry => entry.HasTtl);
        string outlook = lasting.IsEmpty
            ? "If they are dead, the cluster forms again when their MemberTtl (akka.etcd.formation.member-ttl) has run "
                + "out. To go on sooner,"
            : $"Listed without a MemberTtl (akka.etcd.formation.member-ttl), and so never forgotten: {Names(lasting)}. "
                + "Set it where addresses change. Now start them at their addresses, or";
        return $"etcd lists {Names(others)}, but no member answers. {outlook} make sure that all are gone for good, "
            + $"and type: ao kv del {list.Nodes} --prefix";
    }

    private Task WaitAsync(string reason, CancellationToken stop)
    {
        _reason = reason;

        // Nodes that start together wait for the founder for a moment.
        if (++_silentRounds > Limits.QuietRounds && _pace.IsDue())
        {
            shared.Log.WaitingToJoin(settings.Name, reason);
        }

        return Task.Delay(Limits.RetryPause, shared.Time, stop);
    }
}

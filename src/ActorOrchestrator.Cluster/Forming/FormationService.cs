using System.Threading.Channels;
using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;

namespace ActorOrchestrator.Cluster.Forming;

/// <summary>The life of a node in etcd's list: it joins, keeps the list true, and leaves (decision 0014).</summary>
internal sealed class FormationService
{
    private const string Expired = "its member-ttl has run out, so etcd may have forgotten it";

    private readonly SharedClient _shared;
    private readonly FormationSettings _settings;
    private readonly IMembership _cluster;
    private readonly RosterClient _list;
    private readonly JoinService _join;
    private readonly Strangers _strangers;

    // A removal that does not fit is found later, as a stranger.
    private readonly Channel<NodeId> _removed = Channel.CreateBounded<NodeId>(Limits.Nodes);

    public FormationService(SharedClient shared, FormationSettings settings, IMembership cluster)
    {
        (_shared, _settings, _cluster) = (shared, settings, cluster);
        _list = new RosterClient(shared.Etcd.Kv, settings, cluster.Self);
        _join = new JoinService(shared, settings, _list, cluster);

        // By then a node that was listed has joined, or has given up.
        _strangers = new Strangers(settings.JoinTimeout * 2);
    }

    /// <summary>Why this node is not a member yet; null once it is.</summary>
    public string? Waits => _cluster.Joined.IsCompleted ? null : _join.Reason;

    public void Removed(NodeId node) => _removed.Writer.TryWrite(node);

    /// <summary>Runs until it is stopped, or until it has ended the actor system.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        string? id;
        _shared.Instruments.Joining.Add(1);
        try
        {
            id = await _join.JoinAsync(stop).ConfigureAwait(false);
        }
        finally
        {
            _shared.Instruments.Joining.Add(-1);
        }

        if (id is not null)
        {
            _shared.Log.Superseded(_settings.Name, await KeepAsync(id, stop).ConfigureAwait(false));
        }
        else if (_join.Session is { IsLost: true })
        {
            _shared.Log.Superseded(_settings.Name, Expired);
        }
        else
        {
            _shared.Log.JoinTimedOut(_settings.Name, _settings.JoinTimeout);
        }

        _cluster.Terminate();
    }

    /// <summary>Deletes this node's entry. Called when <see cref="RunAsync"/> has ended, and the node has left.
    /// </summary>
    public async Task LeaveAsync()
    {
        using var limit = new CancellationTokenSource(Limits.QuickCall, _shared.Time);
        try
        {
            await _list.LeaveAsync(limit.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is EtcdException or OperationCanceledException)
        {
            _shared.Log.StaysListed(_list.OwnKey, failure is EtcdException ? failure.Message : "etcd is silent.");
        }
    }

    /// <returns>Why the node has to go.</returns>
    private async Task<string> KeepAsync(string id, CancellationToken stop)
    {
        do
        {
            using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, _join.Session?.Lost ?? default);
            try
            {
                while (await CheckAsync(id, either.Token).ConfigureAwait(false))
                {
                    await PauseAsync(either.Token).ConfigureAwait(false);
                }

                return "its keys were deleted, and another cluster has been founded";
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested && _join.Session is not null)
            {
                // The session is lost.
            }
        }
        while (await TryReplaceSessionAsync(_join.Session, stop).ConfigureAwait(false));

        return Expired;
    }

    /// <summary>A lease that was revoked, or that etcd has lost with its data, is like a deleted key: the member lists
    /// itself again. After its deadline it does not try, since it needs the margin to go down.</summary>
    private async Task<bool> TryReplaceSessionAsync(EtcdSession lost, CancellationToken stop)
    {
        if (await lost.Ended.WaitAsync(stop).ConfigureAwait(false) is SessionEnd.DeadlinePassed)
        {
            return false;
        }

        try
        {
            await _join.LeaseAsync().WaitAsync(Limits.QuickCall, _shared.Time, stop).ConfigureAwait(false);
            return true;
        }
        catch (Exception failure) when (failure is EtcdException or TimeoutException)
        {
            _shared.Log.EtcdSilent("Formation", failure.Message);
            return false;
        }
    }

    /// <returns>False if etcd has another cluster.</returns>
    private async Task<bool> CheckAsync(string id, CancellationToken stop)
    {
        try
        {
            while (_removed.Reader.TryRead(out NodeId node))
            {
                _strangers.Removed(node);
            }

            Roster roster = await _list.ReadAsync(_cluster.Led is not null, stop).ConfigureAwait(false);
            if (roster.Id is not null && !id.Equals(roster.Id, StringComparison.Ordinal))
            {
                return false;
            }

            if (roster.Id is null || roster.At(_cluster.Self.Address)?.Node != _cluster.Self)
            {
                await _list.RestoreAsync(roster, id, _join.Session?.LeaseId ?? 0, stop).ConfigureAwait(false);
            }
            else if (_cluster.Led is { } members)
            {
                foreach (RosterEntry gone in _strangers.Gone(roster, members, _shared.Time.GetElapsedTime(0)))
                {
                    await _list.RemoveAsync(gone, stop).ConfigureAwait(false);
                }
            }
        }
        catch (EtcdException gone) when (gone.Is(EtcdErrorTexts.LeaseNotFound))
        {
            // The session itself would learn it only at its next keep-alive, a third of the TTL away.
            _join.Session?.Orphan();
        }
        catch (EtcdException failure)
        {
            await _shared.BackOffAsync("Formation", failure, stop).ConfigureAwait(false);
        }

        return true;
    }

    /// <summary>A removal ends the pause: the cluster may be stopped right after it.</summary>
    private async Task PauseAsync(CancellationToken stop)
    {
        using var due = new CancellationTokenSource(Limits.RosterCheck, _shared.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, due.Token);
        Task removal = _removed.Reader.WaitToReadAsync(either.Token).AsTask();
        await removal.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stop.ThrowIfCancellationRequested();
    }
}

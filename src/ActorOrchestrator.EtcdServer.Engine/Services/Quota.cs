using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Mvcc;
using Microsoft.Extensions.Logging;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Keeps the store within its <see cref="SpaceRules"/>: compacts history, refuses what has no room, and raises
/// and clears the NOSPACE alarm. Thread-safe.</summary>
/// <remarks>Each member does that for itself, because their quotas may differ.</remarks>
internal sealed class Quota(MemberCore core, SpaceRules rules, ILogger log)
{
    // A write may join a compaction that was started for a smaller one, or that fails for want of a leader.
    private const int MaxFruitlessCompactions = 3;

    private readonly Lock _lock = new();
    private Task _compaction = Task.CompletedTask;
    private long _refusedCost;
    private int _isClearing;
    private volatile bool _isRaisedByClient;

    private bool IsLeader => core.Progress.Leader == core.Identity.MemberId;

    /// <summary>Waits for a compaction if only history is in the way of a request.</summary>
    /// <param name="cost">What the request may add; 0 for one that adds nothing.</param>
    /// <exception cref="RefusedException">There is no room.</exception>
    public ValueTask DemandAsync(long cost)
    {
        StoreView view = core.View;
        if (cost > 0 && !rules.Fits(view, cost))
        {
            return MakeRoomAsync(cost);
        }

        CompactIfDue(view);
        return ValueTask.CompletedTask;
    }

    /// <summary>A client has raised or disarmed NOSPACE. One that it has raised stays, whatever room there is.
    /// </summary>
    public void OnAlarmRequest(AlarmRequest request)
    {
        if (request.Alarm is AlarmType.Nospace || request.Action is AlarmAction.Deactivate)
        {
            _isRaisedByClient = request.Action is AlarmAction.Activate;
        }
    }

    /// <summary>Called regularly, also on a member that no client writes to.</summary>
    public void Tick()
    {
        StoreView view = core.View;
        CompactIfDue(view);
        if (rules.ClearsAlarm && !_isRaisedByClient && core.Alarms.Has(AlarmType.Nospace)
            && rules.HasRoomAgain(view, Volatile.Read(ref _refusedCost))
            && core.Alarms.Up.FirstOrDefault(IsOurs) is { } alarm && Interlocked.Exchange(ref _isClearing, 1) == 0)
        {
            _ = ClearAsync(alarm.MemberID);
        }
    }

    // A member that was removed cannot clear its own.
    private bool IsOurs(AlarmMember alarm) => alarm.Alarm is AlarmType.Nospace
        && (alarm.MemberID == core.Identity.MemberId || core.Members.Removed.Contains(alarm.MemberID));

    private void CompactIfDue(StoreView view)
    {
        if (rules.ExcessOf(view, cost: 0, IsLeader) > 0 && core.Progress.Leader != 0)
        {
            _ = CompactAsync(cost: 0);
        }
    }

    private async ValueTask MakeRoomAsync(long cost)
    {
        // Other writers may take the room that a compaction has made.
        int fruitless = 0;
        for (StoreView view = core.View; !rules.Fits(view, cost); view = core.View)
        {
            if (fruitless == MaxFruitlessCompactions || rules.ExcessOf(view, cost, IsLeader) == 0)
            {
                await RaiseAlarmAsync(cost).ConfigureAwait(false);
                throw new RefusedException(EtcdErrorTexts.NoSpace);
            }

            await CompactAsync(cost).ConfigureAwait(false);
            core.DemandRunning();
            fruitless = core.View.CompactRevision == view.CompactRevision ? fruitless + 1 : 0;
        }
    }

    private async Task RaiseAlarmAsync(long cost)
    {
        if (!core.Alarms.Has(AlarmType.Nospace))
        {
            Volatile.Write(ref _refusedCost, cost);
            await ProposeAlarmAsync(AlarmAction.Activate, core.Identity.MemberId).ConfigureAwait(false);
            ServerLog.Full(log, "AO-SRV-7015", core.View.SizeBytes, core.View.HistoryBytes, rules.QuotaBytes);
        }
    }

    /// <summary>Joins the compaction that is running, or starts one.</summary>
    private Task CompactAsync(long cost)
    {
        TaskCompletionSource done;
        lock (_lock)
        {
            if (!_compaction.IsCompleted)
            {
                return _compaction;
            }

            done = new TaskCompletionSource(core.Continuation);
            _compaction = done.Task;
        }

        _ = RunCompactionAsync(cost, done);
        return done.Task;
    }

    private async Task RunCompactionAsync(long cost, TaskCompletionSource done)
    {
        try
        {
            // The size counts an earlier compaction only when that has finished.
            await core.CompactedAsync().ConfigureAwait(false);
            StoreView view = core.View;
            if (rules.ExcessOf(view, cost, IsLeader) is > 0 and var excess
                && view.RevisionThatFrees(excess) is var revision && revision > view.CompactRevision)
            {
                var request = new InternalRaftRequest { Compaction = new CompactionRequest { Revision = revision } };
                await core.ProposeAsync(request, AuthCaller.Server).ConfigureAwait(false);
                ServerLog.CompactedBySize(log, revision);
                await core.CompactedAsync().ConfigureAwait(false);
            }
        }
        catch (RefusedException)
        {
            // Another member has compacted first, or there is no leader. The next tick looks again.
        }
        finally
        {
            done.SetResult();
        }
    }

    private async Task ClearAsync(ulong member)
    {
        try
        {
            await ProposeAlarmAsync(AlarmAction.Deactivate, member).ConfigureAwait(false);
            ServerLog.RoomAgain(log, core.View.SizeBytes);
        }
        catch (RefusedException)
        {
            // There is no leader. The next tick tries again.
        }
        finally
        {
            Volatile.Write(ref _isClearing, 0);
        }
    }

    private async Task ProposeAlarmAsync(AlarmAction action, ulong member)
    {
        var alarm = new AlarmRequest { Action = action, Alarm = AlarmType.Nospace, MemberID = member };
        await core.ProposeAsync(new() { Alarm = alarm }, AuthCaller.Server).ConfigureAwait(false);
    }
}

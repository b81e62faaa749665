using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Peers;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Answers what only the leader can, for its own clients and those of the other members. Thread-safe.
/// </summary>
internal sealed class LeaderDuties(MemberCore core, MemberSetting setting)
{
    private volatile Confirmation? _confirmed;

    private bool IsConfirmed => _confirmed is { } last && last.Term == core.Progress.Term && !core.IsOver
        && setting.Time.GetElapsedTime(last.AskedAt) < setting.ConfirmationLife;

    /// <summary>Answers a request.</summary>
    /// <returns>The response without its header; null if this member does not lead, and has done nothing.</returns>
    /// <exception cref="RefusedException">The client gets it.</exception>
    public async ValueTask<IMessage?> AnswerAsync(IMessage request)
    {
        if (core.Progress.Leader != core.Identity.MemberId)
        {
            return null;
        }

        if (request is not (LeaseKeepAliveRequest or LeaseTimeToLiveRequest))
        {
            return await core.ChangeMembersAsync(request).ConfigureAwait(false);
        }

        // P2: a leader that was replaced without knowing it must not promise time. A successor begins after the last
        // confirmation was asked for, and so gives the lease at least what is promised here. That a lease is gone is
        // only said after a new confirmation: a successor may have granted it.
        if (request is LeaseKeepAliveRequest soon && IsConfirmed && core.Leases.KeepAlive(soon.ID) is > 0 and var ttl)
        {
            core.Metrics.LeasesRenewed.Increment();
            return new LeaseKeepAliveResponse { ID = soon.ID, TTL = ttl };
        }

        var asked = new Confirmation(core.Progress.Term, setting.Time.GetTimestamp());
        await core.CatchUpAsync().ConfigureAwait(false);
        _confirmed = asked;
        return request is LeaseKeepAliveRequest alive
            ? await KeepAliveAsync(alive.ID).ConfigureAwait(false)
            : core.Leases.TimeToLive((LeaseTimeToLiveRequest)request);
    }

    /// <summary>Answers the call of a member.</summary>
    public async Task ServeAsync(ulong from, PeerFrame.Call call)
    {
        try
        {
            core.Send(from, new PeerFrame.Answer(call.Id, await AnswerAsync(call.Request).ConfigureAwait(false), null));
        }
        catch (RefusedException refused)
        {
            core.Send(from, new PeerFrame.Answer(call.Id, null, refused.Error));
        }
    }

    private async ValueTask<IMessage?> KeepAliveAsync(long id)
    {
        long? ttl = core.Leases.KeepAlive(id);
        if (ttl is null && core.Leases.IsPrimary)
        {
            // What was written down of its remaining time counts no more.
            var reset = new LeaseCheckpointRequest { Checkpoints = { new LeaseCheckpoint { ID = id } } };
            await core.ProposeAsync(new() { LeaseCheckpoint = reset }, AuthCaller.Server).ConfigureAwait(false);
            ttl = core.Leases.KeepAlive(id);
        }

        core.Metrics.LeasesRenewed.Add(ttl > 0 ? 1 : 0);
        return ttl is null ? null : new LeaseKeepAliveResponse { ID = id, TTL = ttl.Value };
    }

    private sealed record Confirmation(long Term, long AskedAt);
}

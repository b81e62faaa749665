using ActorOrchestrator.Cluster.Diagnostics;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cluster;

/// <summary>What the parts of one actor system share: the client, and one session for each TTL. So a thousand shard
/// leases cost one keep-alive.</summary>
internal sealed class SharedClient(IEtcdClient etcd, TimeProvider time, ILogger log, Instruments instruments)
    : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<TimeSpan, Slot> _slots = [];
    private readonly CancellationTokenSource _closing = new();
    private readonly LogPace _silence = new(time);

    public IEtcdClient Etcd => etcd;

    public TimeProvider Time => time;

    public ILogger Log => log;

    public Instruments Instruments => instruments;

    /// <summary>Fires when the actor system terminates.</summary>
    public CancellationToken Closing => _closing.Token;

    /// <summary>A session that is not known to be lost. Callers share one attempt to open it.</summary>
    /// <exception cref="EtcdException">That attempt has failed.</exception>
    public Task<EtcdSession> SessionAsync(TimeSpan ttl)
    {
        lock (_gate)
        {
            Closing.ThrowIfCancellationRequested();
            Slot slot = _slots.GetValueOrDefault(ttl) ?? (_slots[ttl] = new Slot());
            return slot.Opening is { IsCompleted: false } opening ? opening
                : slot.Session is { IsLost: false } session ? Task.FromResult(session)
                : slot.Opening = OpenAsync(slot, ttl);
        }
    }

    /// <summary>Notes a failed request, and pauses before the next one.</summary>
    public Task BackOffAsync(string part, Exception failure, CancellationToken stop)
    {
        if (!stop.IsCancellationRequested && _silence.IsDue())
        {
            log.EtcdSilent(part, failure.Message);
        }

        return Task.Delay(Limits.RetryPause, time, stop);
    }

    /// <summary>Revokes the sessions, so that other nodes need not wait for them to expire.</summary>
    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync().ConfigureAwait(false);
        Slot[] slots;
        lock (_gate)
        {
            slots = [.. _slots.Values];
        }

        await Task.WhenAll(slots.Select(CloseAsync)).ConfigureAwait(false);
    }

    private static async Task CloseAsync(Slot slot)
    {
        // Those who wait for a failed attempt are told of it.
        await (slot.Opening ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (slot.Session?.CloseAsync() ?? Task.CompletedTask).ConfigureAwait(false);
    }

    private async Task<EtcdSession> OpenAsync(Slot slot, TimeSpan ttl)
    {
        if (slot.Session is { } lost)
        {
            await slot.MarginPassed.ConfigureAwait(false);
            await RevokeAsync(lost).ConfigureAwait(false);
            slot.Session = null;
        }

        EtcdSession session =
            await etcd.Lease.OpenSessionAsync(new SessionOptions { Ttl = ttl }, Closing).ConfigureAwait(false);
        (slot.MarginPassed, slot.Session) = (MarginAsync(session), session);
        return session;
    }

    /// <summary>Actors that relied on a lost session have its margin to stop; revoking must not shorten that.</summary>
    private async Task MarginAsync(EtcdSession session)
    {
        if (await session.Ended.ConfigureAwait(false) is SessionEnd.DeadlinePassed)
        {
            await Task.Delay(session.Margin, time, Closing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>An etcd that comes back renews all leases: our own old keys would look like another holder's.</summary>
    private async Task RevokeAsync(EtcdSession lost)
    {
        try
        {
            await etcd.Lease.RevokeAsync(lost.LeaseId, cancellationToken: Closing).ConfigureAwait(false);
        }
        catch (EtcdException gone) when (gone.Is(EtcdErrorTexts.LeaseNotFound))
        {
            // It has expired, which is what was wanted.
        }
    }

    private sealed class Slot
    {
        public Task<EtcdSession>? Opening { get; set; }

        public EtcdSession? Session { get; set; }

        public Task MarginPassed { get; set; } = Task.CompletedTask;
    }
}

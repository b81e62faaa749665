using System.Globalization;
using ActorOrchestrator.Etcd.Channels;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Etcd.Leasing;

/// <content>The timers, and opening, filling and dropping the line.</content>
internal sealed partial class KeepAliveStream
{
    /// <summary>Takes the step that is due for a lease.</summary>
    private void Tick(KeptLease lease)
    {
        EtcdSession? lost = null;
        KeepAliveLine? silent = null;
        KeepAliveLine? next = null;
        Action? probe = null;
        TimeSpan? stall;
        bool isAsked;
        lock (_gate)
        {
            if (lease.Timer is null)
            {
                return;
            }

            TimeSpan now = calls.Time.Instant();
            switch (lease.Schedule.Advance(now))
            {
                case KeepAliveStep.Lost:
                    Forget(lease);
                    lost = lease.Session;
                    break;
                case KeepAliveStep.Overdue:
                    probe = ProbeFor(lease, now);
                    break;
                case KeepAliveStep.Missed
                    when _line is not null && !_line.HasAnsweredSince(now - lease.Schedule.Patience):
                    silent = _line;
                    DropLine();
                    next = LineFor(lease);
                    break;
                case KeepAliveStep.Missed or KeepAliveStep.Ask:
                    next = LineFor(lease);
                    break;
            }

            lease.Arm(now);
            stall = lease.Schedule.Stall;
            isAsked = lost is null && lease.Schedule.IsAsked;
        }

        TimeSpan poolWait = _timers is ThreadTimers && !calls.SingleThreaded ? _pool.Probe() : TimeSpan.Zero;
        bool isPoolFull = poolWait >= lease.Schedule.Patience / 2;
        if (isPoolFull && isAsked)
        {
            Standby?.Renew(lease.Session.LeaseId);
        }

        // L1: the endpoint takes requests and does not answer them; the next line is opened at another.
        GiveUp(silent, blamesEndpoint: stall is null && !isPoolFull);
        Send(next);
        probe?.Invoke();
        if (lost is not null)
        {
            lost.OwnDelay = OwnDelayOf(stall, poolWait);
            lost.End(SessionEnd.DeadlinePassed);
        }
    }

    private string? OwnDelayOf(TimeSpan? stall, TimeSpan poolWait)
    {
        if (stall is { } time)
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"this process stood still for {time.TotalSeconds:F1} s, and did not renew its lease in time");
        }

        string standby = Standby?.Failure is { } why ? $", and a renewal without the pool has failed ({why})" : "";
        return poolWait < PoolWatch.MaxWait ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"the lease was not renewed while this process's thread pool was full for {poolWait.TotalSeconds:F1} s"
            + $"{standby}");
    }

    private void GiveUp(KeepAliveLine? silent, bool blamesEndpoint)
    {
        if (blamesEndpoint && silent?.Open is { Endpoint: var endpoint })
        {
            LogSilent(calls.Log, endpoint);
            calls.Suspect(endpoint, "a keep-alive was not answered");
        }

        silent?.Dispose();
    }

    private void EndPause()
    {
        KeepAliveLine? next;
        lock (_gate)
        {
            _pause?.Dispose();
            _pause = null;
            next = LineForAll();
        }

        Send(next);
    }

    /// <summary>Puts a request on the line, and makes one if there is none. Under the lock.</summary>
    /// <returns>The line that has something to send; null while there is nothing to do about it.</returns>
    private KeepAliveLine? LineFor(KeptLease lease)
    {
        if (_line is null)
        {
            return LineForAll();
        }

        _line.Waiting.Enqueue(lease);
        return _line;
    }

    /// <summary>Like <see cref="LineFor"/> for all requests that wait, the most urgent first.</summary>
    private KeepAliveLine? LineForAll()
    {
        if (_closed || _pause is not null)
        {
            return null;
        }

        _line?.Waiting.Clear();
        foreach (KeptLease lease in _leases.Values.Where(lease => lease.Schedule.WantsSending)
            .OrderBy(lease => lease.Schedule.Clock.LostAt))
        {
            _line ??= new KeepAliveLine(this);
            _line.Waiting.Enqueue(lease);
        }

        return _line;
    }

    private async Task OpenAsync(KeepAliveCall call)
    {
        CancellationToken stopped = call.Line.Stopped;
        try
        {
            OpenStream open = await calls.OpenStreamAsync(
                EtcdMethods.LeaseKeepAlive, call.Options, CallLane.Streams, readsSlowly: false, call, stopped)
                .ConfigureAwait(false);
            Opened(call, open);
        }
        catch (OperationCanceledException) when (stopped.IsCancellationRequested)
        {
            // Given up while it was being opened: nobody waits for it.
        }
        catch (Exception failure)
        {
            // Whatever it is, the next try is as good as this one: what bounds them are the leases' own deadlines.
            Ended(call, failure.Message);
        }
    }

    private void Opened(KeepAliveCall call, OpenStream open)
    {
        bool stale;
        lock (_gate)
        {
            stale = call.Line != _line;
            call.Open = open;
            call.Line.Open ??= open;
        }

        if (stale)
        {
            call.Abort();
            return;
        }

        Send(call.Line);
    }

    /// <summary>Sends what waits and opens the streams for it, one after the other and never by two at a
    /// time.</summary>
    private void Send(KeepAliveLine? line)
    {
        for (bool mine = false; line is not null && Next(line, ref mine) is var (call, lease);)
        {
            if (lease is null)
            {
                _ = OpenAsync(call);
            }
            else
            {
                call.Open!.Value.Call.Send(new LeaseKeepAliveRequest { ID = lease.Session.LeaseId }, last: false);
            }
        }
    }

    private (KeepAliveCall Call, KeptLease? Lease)? Next(KeepAliveLine line, ref bool mine)
    {
        lock (_gate)
        {
            if (line != _line || (line.IsSending && !mine))
            {
                return null;
            }

            // L2: the instant before it is sent is the safe one.
            TimeSpan now = calls.Time.Instant();
            (KeepAliveCall Call, KeptLease? Lease)? step = line.NextStep(now, _leases.Count);
            if (step?.Lease is { Schedule.HasAlternatives: true } lease)
            {
                lease.Arm(now);
            }

            mine = line.IsSending = step is not null;
            return step;
        }
    }

    /// <summary>Forgets the line, and asks anew for what it carried. Under the lock.</summary>
    private void DropLine()
    {
        _line = null;
        AskAgain(_leases.Values);
    }

    private void AskAgain(IEnumerable<KeptLease> leases)
    {
        TimeSpan now = calls.Time.Instant();
        foreach (KeptLease lease in leases)
        {
            lease.Schedule.StreamLost(now);
            lease.Arm(now);
        }
    }

    /// <summary>Under the lock. The last lease lets the stream close after a while.</summary>
    private void Forget(KeptLease lease)
    {
        _leases.Remove(lease.Session.LeaseId);
        lease.Timer?.Dispose();
        lease.Timer = null;
        if (_leases.Count == 0 && !_closed)
        {
            _idle?.Dispose();
            _idle = calls.Time.CreateTimer(_ => CloseIdle(), null, Limits.IdleStream, Timeout.InfiniteTimeSpan);
        }
    }

    private void CloseIdle()
    {
        KeepAliveLine? line = null;
        lock (_gate)
        {
            if (_leases.Count == 0)
            {
                (line, _line) = (_line, null);
            }
        }

        line?.Dispose();
    }

    [LoggerMessage(
        EventId = 640,
        Level = LogLevel.Warning,
        Message = "AO-ETC-0640 The keep-alive stream at {Endpoint} was lost ({Reason}); {Leases} leases are waiting "
            + "for a new one.")]
    private static partial void LogLost(ILogger log, EtcdEndpoint? endpoint, string reason, int leases);

    [LoggerMessage(
        EventId = 641,
        Level = LogLevel.Warning,
        Message = "AO-ETC-0641 {Endpoint} does not answer keep-alives; switching to another endpoint.")]
    private static partial void LogSilent(ILogger log, EtcdEndpoint endpoint);
}

namespace ActorOrchestrator.Etcd.Leasing;

/// <content>Moving to an endpoint that answers while the line does not.</content>
internal sealed partial class KeepAliveStream
{
    /// <summary>Under the lock. However many leases are overdue, there is one round of probes at a time.</summary>
    /// <returns>What is to be done outside the lock; null for nothing.</returns>
    private Action? ProbeFor(KeptLease lease, TimeSpan now)
    {
        if (_line is not { Open.Endpoint: { } silent } line || now < line.NextProbeAt)
        {
            return null;
        }

        // An endpoint that keeps up with the other leases is not left because of one late answer.
        if (line.Waiting.Count == 0 && line.HasAnsweredSince(now - lease.Schedule.Patience))
        {
            return null;
        }

        line.NextProbeAt = now + (lease.Schedule.Patience / 2);
        KeepAliveProbes? earlier = line.Probes;
        KeepAliveProbes probes = line.Probes = new KeepAliveProbes(calls, endpoint => MoveTo(endpoint, line, lease));
        return () =>
        {
            earlier?.Dispose();
            probes.Send(lease.Session.LeaseId, except: silent);
        };
    }

    private void MoveTo(EtcdEndpoint answering, KeepAliveLine line, KeptLease lease)
    {
        KeepAliveLine? next;
        lock (_gate)
        {
            if (line != _line || line.Probes is null)
            {
                return;
            }

            DropLine();
            next = LineFor(lease);
            next?.Endpoint = answering;
        }

        GiveUp(line, blamesEndpoint: true);
        Send(next);
    }
}

using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Alarms;

/// <summary>The alarms that are up. Immutable, so that every thread may look.</summary>
/// <param name="Up">Those that restrict the whole cluster, as all alarms of etcd do.</param>
internal sealed record AlarmTable(ImmutableArray<AlarmMember> Up)
{
    /// <summary>The members that were found to differ from the majority. Each shows as a CORRUPT alarm, but restricts
    /// nobody: the member stops by itself.</summary>
    public ImmutableSortedSet<ulong> Excluded { get; init; } = [];

    /// <summary>What clients are shown.</summary>
    public ImmutableArray<AlarmMember> Listed => Excluded.IsEmpty
        ? Up
        : [.. Up.Union(Excluded.Select(id => new AlarmMember { MemberID = id, Alarm = AlarmType.Corrupt }))];

    /// <summary>None.</summary>
    public static AlarmTable Empty { get; } = new([]);

    /// <summary>Whether one of a kind restricts the cluster.</summary>
    public bool Has(AlarmType type)
    {
        foreach (AlarmMember alarm in Up)
        {
            if (alarm.Alarm == type)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Refuses what the alarms forbid: everything when members differ, and what needs space when there is
    /// none.</summary>
    /// <param name="cost">How much the request may add to the store; 0 for a delete.</param>
    /// <exception cref="RefusedException">It is forbidden.</exception>
    public void Demand(long cost)
    {
        if (Has(AlarmType.Corrupt))
        {
            throw new RefusedException(EtcdErrorTexts.CorruptCluster);
        }

        if (cost > 0 && Has(AlarmType.Nospace))
        {
            throw new RefusedException(EtcdErrorTexts.NoSpace);
        }
    }

    /// <summary>What a request makes of them, and which alarms it answers.</summary>
    public (AlarmTable Next, AlarmResponse Response) Apply(AlarmRequest request)
    {
        var alarm = new AlarmMember { MemberID = request.MemberID, Alarm = request.Alarm };
        switch (request.Action)
        {
            case AlarmAction.Activate when request.Alarm is AlarmType.None:
                return (this, new AlarmResponse());
            case AlarmAction.Activate:
                AlarmTable raised = Up.Contains(alarm)
                    ? this
                    : this with { Up = [.. Up.Add(alarm).OrderBy(one => one.Alarm).ThenBy(one => one.MemberID)] };
                return (raised, new AlarmResponse { Alarms = { alarm } });
            case AlarmAction.Deactivate:
                AlarmMember[] ended = [.. Listed.Where(one => IsMeant(one, request))];
                var left = new AlarmTable(Up.RemoveRange(ended))
                {
                    Excluded = Excluded.Except(
                        ended.Where(one => one.Alarm is AlarmType.Corrupt).Select(one => one.MemberID)),
                };
                return (left, new AlarmResponse { Alarms = { ended } });
            default:
                return (this, Matching(request));
        }
    }

    /// <summary>The alarms that a question is about.</summary>
    public AlarmResponse Matching(AlarmRequest request) =>
        new() { Alarms = { Listed.Where(alarm => IsMeant(alarm, request)) } };

    // No member and no kind mean all.
    private static bool IsMeant(AlarmMember alarm, AlarmRequest request) =>
        (request.MemberID == 0 || alarm.MemberID == request.MemberID)
        && (request.Alarm is AlarmType.None || alarm.Alarm == request.Alarm);
}

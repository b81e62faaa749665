using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Alarms;

/// <summary>The alarms that are up. Immutable, so that every thread may look.</summary>
internal sealed record AlarmTable(ImmutableArray<AlarmMember> Up)
{
    /// <summary>None.</summary>
    public static AlarmTable Empty { get; } = new([]);

    /// <summary>Whether one of a kind is up, at whichever member.</summary>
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
                    : new([.. Up.Add(alarm).OrderBy(one => one.Alarm).ThenBy(one => one.MemberID)]);
                return (raised, new AlarmResponse { Alarms = { alarm } });
            case AlarmAction.Deactivate:
                AlarmMember[] ended = [.. Up.Where(one => IsMeant(one, request))];
                return (new(Up.RemoveRange(ended)), new AlarmResponse { Alarms = { ended } });
            default:
                return (this, Matching(request));
        }
    }

    /// <summary>The alarms that a question is about.</summary>
    public AlarmResponse Matching(AlarmRequest request) =>
        new() { Alarms = { Up.Where(alarm => IsMeant(alarm, request)) } };

    // No member and no kind mean all.
    private static bool IsMeant(AlarmMember alarm, AlarmRequest request) =>
        (request.MemberID == 0 || alarm.MemberID == request.MemberID)
        && (request.Alarm is AlarmType.None || alarm.Alarm == request.Alarm);
}

using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Refuses what the store has no room for, and raises the alarm, which stays up until somebody acts.</summary>
/// <param name="core">The member.</param>
/// <param name="bytes">What the store may take; 0 for no limit.</param>
internal sealed class Quota(MemberCore core, long bytes)
{
    /// <summary>Looks whether there is room.</summary>
    /// <param name="cost">What a request may add; 0 for one that adds nothing.</param>
    /// <exception cref="RefusedException">There is none.</exception>
    public ValueTask DemandAsync(long cost) =>
        bytes == 0 || cost == 0 || core.View.SizeBytes + cost < bytes ? ValueTask.CompletedTask : RaiseAsync();

    private async ValueTask RaiseAsync()
    {
        if (!core.Alarms.Has(AlarmType.Nospace))
        {
            var alarm = new AlarmRequest
            {
                Action = AlarmAction.Activate,
                Alarm = AlarmType.Nospace,
                MemberID = core.Identity.MemberId,
            };
            await core.ProposeAsync(new() { Alarm = alarm }, AuthCaller.Server).ConfigureAwait(false);
        }

        throw new RefusedException(EtcdErrorTexts.NoSpace);
    }
}

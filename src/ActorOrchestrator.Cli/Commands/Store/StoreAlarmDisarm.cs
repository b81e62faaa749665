using ActorOrchestrator.Cli.Output;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store alarm disarm</c>.</summary>
internal sealed class StoreAlarmDisarm : Verb
{
    public StoreAlarmDisarm()
        : base("disarm", "Disarms all etcd alarms, after showing them.", "ao store alarm disarm")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        AlarmResponse found = await etcd.Maintenance.AlarmAsync(new AlarmRequest(), cancellationToken: stop);
        Report preview = StoreAlarmList.Report(found);
        if (found.Alarms.Count == 0)
        {
            return call.Print(preview);
        }

        const string Consequence = "They will be disarmed, and writes will be accepted again.";
        if (!await call.ConfirmAsync(preview with { Note = Consequence }, stop))
        {
            return ExitCodes.Done;
        }

        // One by one: etcd ends none if it is asked for all.
        foreach (AlarmMember alarm in found.Alarms)
        {
            await etcd.Maintenance.AlarmAsync(
                new AlarmRequest { Action = AlarmAction.Deactivate, MemberID = alarm.MemberID, Alarm = alarm.Alarm },
                cancellationToken: stop);
        }

        return call.Print(preview with { Note = "Alarms disarmed." });
    }
}

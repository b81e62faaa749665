using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store alarm list</c>.</summary>
internal sealed class StoreAlarmList : Verb
{
    public StoreAlarmList()
        : base("list", "Shows the alarms of etcd members.", "ao store alarm list")
    {
    }

    /// <summary>Alarms as a table.</summary>
    public static Report Report(AlarmResponse found) => new(
        ["memberId", "alarm"],
        [
            .. found.Alarms.Select(alarm =>
                new Row(EtcdMembers.Id(alarm.MemberID), alarm.Alarm.ToString().ToUpperInvariant())),
        ])
    {
        Message = found,
        Note = found.Alarms.Count == 0 ? "There are no alarms." : null,
    };

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        return call.Print(Report(await etcd.Maintenance.AlarmAsync(new AlarmRequest(), cancellationToken: stop)));
    }
}

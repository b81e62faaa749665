using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Monitoring;

/// <summary>What waits for the entities of one kind, and the alerts about that. Pure.</summary>
/// <param name="Partitions">0 if no process has ever hosted the kind.</param>
/// <param name="Jobs">The states of its partitions.</param>
internal sealed record EntityBacklog(string Kind, int Partitions, JobTally[] Jobs)
{
    // With the delays of the report and of the leader, a slow handler is visible within a minute.
    private static readonly TimeSpan LongWait = TimeSpan.FromSeconds(40);

    public PartitionReport[] Reports { get; init; } = [];

    public long DeadLetters { get; init; }

    public LateEntity? FirstDeadLetter { get; init; }

    /// <summary>Null if the reports are complete.</summary>
    public long? CountedCommands { get; init; }

    /// <summary>Only a running partition reports its commands.</summary>
    public bool NeedsCount => Partitions == 0 || JobsIn(JobState.Running) < Partitions;

    /// <summary>Reminders are not counted, because etcd would walk millions of keys at each poll.</summary>
    public InboxTally Tally =>
        new(Kind, Commands, Reminders: 0, DeadLetters, Late.Min(entity => (DateTimeOffset?)entity.Since));

    public IEnumerable<PartitionIds> Ids =>
        Reports.Select(report => report.Ids).OfType<IdReport>().Select(ids => new PartitionIds(Kind, ids));

    private long Commands => CountedCommands ?? Reports.Sum(report => report.Commands);

    private IEnumerable<LateEntity> Late => Reports.SelectMany(report => report.Entities).OrderBy(one => one.Since);

    /// <summary>At most one alert for each code. Their subject is the kind, so they last while the examples change.
    /// </summary>
    public IEnumerable<Alert> AlertsAt(DateTimeOffset now, InboxLimits limits) =>
        new[]
        {
            OfDeadLetters(), OfFailure(now), OfMissingHost() ?? OfDelay(now), OfInbox(), OfBacklog(limits), OfStates(),
        }.OfType<Alert>();

    private int JobsIn(JobState state) => Jobs.Where(tally => tally.State == state).Sum(tally => tally.Count);

    private Alert AlertOf(Severity severity, string code, string text, string? entity = null) =>
        new(severity, Area.Entity, Kind, text) { Code = code, Entity = entity };

    private Alert? OfDeadLetters() => FirstDeadLetter is not { } first ? null : AlertOf(
        Severity.Error, InboxAlerts.DeadLetterCode,
        $"The entities have {ListText.CountOf(DeadLetters, "dead letter")}, such as one for {first.Id}. Run "
        + "`ao inbox list`, then retry or discard.",
        first.Id is "" ? null : first.Id);

    private Alert? OfFailure(DateTimeOffset now)
    {
        LateEntity? worst = Late.FirstOrDefault(one => one.Error is not null);
        if (worst is null || now - worst.Since < InboxAlerts.LongFailure)
        {
            return null;
        }

        string others = Late.Count(one => one.Error is not null) > 1 ? " (`ao inbox list` shows more)" : "";
        string text = $"A delivery to {worst.Id} keeps failing{others}: {worst.Error}";
        return AlertOf(Severity.Error, InboxAlerts.FailingCode, text, worst.Id) with { Since = worst.Since };
    }

    // A partition that waits or fails has the alert of its job.
    private Alert? OfMissingHost()
    {
        int stopped = Partitions - Jobs.Sum(tally => tally.Count) + JobsIn(JobState.Paused);
        if (Commands == 0 || (Partitions > 0 && stopped <= 0))
        {
            return null;
        }

        string text = Partitions == 0
            ? "Commands wait, but no process has ever hosted this kind. Check its name in AddEntityClient."
            : $"Commands wait while {stopped} of {Partitions} partitions are paused or deleted. Run `ao job resume`, "
                + "or restart a host to declare them again.";
        return AlertOf(Severity.Warning, InboxAlerts.LateCode, text);
    }

    private Alert? OfDelay(DateTimeOffset now)
    {
        if (Late.FirstOrDefault(one => one.Error is null && now - one.Since >= LongWait) is not { } worst)
        {
            return null;
        }

        string wait = ListText.CountOf((long)LongWait.TotalSeconds, "second");
        string text = now - worst.RunningSince >= LongWait / 2
            ? $"A handler of {worst.Id} is slow or hangs, and its command has waited for over {wait}. Run `ao entity "
                + "show`, or set DeliveryTimeout."
            : $"A command or reminder for {worst.Id} has waited for over {wait}. Run `ao inbox list`.";
        return AlertOf(Severity.Warning, InboxAlerts.LateCode, text, worst.Id) with { Since = worst.Since };
    }

    private Alert? OfInbox()
    {
        if (Late.MaxBy(one => one.Weight) is not { } worst || !InboxLimits.IsNear(worst.Weight, Reports[0].InboxLimit))
        {
            return null;
        }

        string text = $"The inbox of {worst.Id} is at {InboxLimits.Share(worst.Weight, Reports[0].InboxLimit)} "
            + "(InboxLimit). At the limit, its new commands are refused. Run `ao inbox show`, or raise the limit.";
        return AlertOf(Severity.Warning, InboxLimits.InboxCode, text, worst.Id);
    }

    private Alert? OfStates() => Reports.SelectMany(report => report.LargeStates ?? []).FirstOrDefault() is { } first
        ? AlertOf(
            Severity.Warning, "AO-JOB-0338",
            $"The state of {first} has over four fifths of the 256 KiB that are allowed. A command that exceeds them "
            + "fails. Keep growing data elsewhere, or divide it among entities.",
            first)
        : null;

    private Alert? OfBacklog(InboxLimits limits)
    {
        long weight = DeadLetters + Math.Max(Commands, Reports.Sum(report => report.Weight));
        int limit = limits.Kinds.GetValueOrDefault(Kind, Limits.EntityBacklog);
        string text = $"The commands and dead letters are at {InboxLimits.Share(weight, limit)} (BacklogLimit). At the "
            + "limit, all entities of the kind refuse commands. Run `ao inbox list`, or raise the limit.";
        return InboxLimits.IsNear(weight, limit) ? AlertOf(Severity.Warning, InboxLimits.TotalCode, text) : null;
    }
}

namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>Judges the entries of an <see cref="UpgradeLedger"/>, which it gets oldest first.</summary>
/// <remarks>If the received numbers of a stream strictly increase, and are the confirmed ones, then each item has
/// arrived exactly once and in order. That includes ordinary messages, because no process crashes.</remarks>
internal static class UpgradeAudit
{
    private static readonly Traffic[] SentToAllOwners =
        [Traffic.Message, Traffic.Command, Traffic.CommandOfSave, Traffic.Reminder];

    private static readonly Traffic[] ReceivedInEveryStage =
    [
        .. SentToAllOwners, Traffic.CommandOfSchedule, Traffic.ReminderOfSave, Traffic.EntityCall,
        Traffic.EntityCommand,
    ];

    public static IEnumerable<string> DuplicatedOrReordered(Entry[] entries) =>
        from stream in entries.Where(entry => entry.Act is Act.Received).GroupBy(entry => (entry.Job, entry.Sender))
        from pair in stream.Zip(stream.Skip(1))
        where pair.Second.Number <= pair.First.Number
        select $"{pair.Second.Process} received {KeyOf(pair.Second)} after number {pair.First.Number}";

    /// <summary>Finds an owner that has not continued from the last checkpoint.</summary>
    public static IEnumerable<string> BrokenCheckpoints(Entry[] entries) =>
        from job in entries.Where(entry => entry.Act is Act.Saved).GroupBy(entry => entry.Job, StringComparer.Ordinal)
        from pair in job.Zip(job.Skip(1))
        where pair.Second.Number != pair.First.Number + 1
        select $"{pair.Second.Process} saved checkpoint {pair.Second.Number} of {job.Key} after {pair.First.Number}";

    /// <summary>Finds an entity that has not continued from its last state: its replies count its calls from 1.
    /// </summary>
    public static IEnumerable<string> BrokenStates(Entry[] entries) =>
        from entity in entries.Where(entry => entry.Act is Act.Answered)
            .GroupBy(entry => entry.Job, StringComparer.Ordinal)
        from reply in entity.OrderBy(entry => entry.Number).Index()
        where reply.Item.Number != reply.Index + 1
        select $"{reply.Item.Sender} counted call {reply.Index + 1} of {entity.Key} as {reply.Item.Number}";

    public static IEnumerable<string> Unmatched(Entry[] entries)
    {
        ILookup<Act, ItemKey> items = entries.ToLookup(entry => entry.Act, KeyOf);
        return
        [
            .. items[Act.Confirmed].Except(items[Act.Received]).Select(item => $"the arrival of {item}"),
            .. items[Act.Received].Except(items[Act.Confirmed]).Select(item => $"the confirmation of {item}"),
        ];
    }

    public static IEnumerable<string> MissingAct(Entry[] entries, Act act, string[] processes) => processes
        .Except(entries.Where(entry => entry.Act == act).Select(entry => entry.Process), StringComparer.Ordinal)
        .Select(process => $"an entry '{act}' of {process}");

    /// <summary>A stage has made progress when every job has received every kind of traffic, and every process has
    /// reached jobs and entities on every running release. Only items that were also sent in this stage count.
    /// </summary>
    public static IEnumerable<string> MissingProgress(Entry[] stage, string[] processes)
    {
        Arrival[] arrivals =
        [
            .. from sent in stage.Where(entry => entry.Act is Act.Confirmed)
               join received in stage.Where(entry => entry.Act is Act.Received) on KeyOf(sent) equals KeyOf(received)
               select new Arrival(Item.TrafficOf(sent.Sender), sent.Job, sent.Process, received.Process),
        ];
        var reachedJobs = arrivals.Select(arrival => (arrival.Traffic, arrival.Job)).ToHashSet();
        var routes = arrivals.Select(arrival => RouteOf(arrival.Traffic, arrival.Sender, arrival.Owner))
            .ToHashSet(StringComparer.Ordinal);
        var replies = stage.Where(entry => entry.Act is Act.Answered)
            .Select(entry => (Caller: entry.Process, Release: UpgradeLedger.ReleaseOf(entry.Sender))).ToHashSet();
        return
        [
            .. from traffic in ReceivedInEveryStage
               from job in UpgradeNode.Jobs
               where !reachedJobs.Contains((traffic, job))
               select $"a {traffic} to {job}",
            .. from traffic in SentToAllOwners
               from sender in processes
               from owner in processes
               let route = RouteOf(traffic, sender, owner)
               where !routes.Contains(route)
               select route,
            .. from caller in processes
               from release in processes.Select(UpgradeLedger.ReleaseOf)
               where !replies.Contains((caller, release))
               select $"a reply to {caller} from an entity on {release}",
        ];
    }

    private static string RouteOf(Traffic traffic, string sender, string owner)
    {
        // Only owners save, and the placement need not give a job to every process.
        string source = traffic is Traffic.CommandOfSave ? UpgradeLedger.ReleaseOf(sender) : sender;
        return $"a {traffic} from {source} to a job on {UpgradeLedger.ReleaseOf(owner)}";
    }

    private static ItemKey KeyOf(Entry entry) => new(entry.Job, entry.Sender, entry.Number);

    private sealed record ItemKey(string Job, string Stream, long Number)
    {
        public override string ToString() => $"number {Number} of {Stream} for {Job}";
    }

    private sealed record Arrival(Traffic Traffic, string Job, string Sender, string Owner);
}

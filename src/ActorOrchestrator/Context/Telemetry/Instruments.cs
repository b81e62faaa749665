using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Context.Telemetry;

/// <summary>What an orchestrator counts and measures. Names of keys and groups are never attributes.</summary>
/// <remarks>The whole name stands at each instrument, so that who looks for it finds it.</remarks>
internal sealed class Instruments : IDisposable
{
    /// <summary>Name of the meter and of the activity source.</summary>
    public const string Name = "ActorOrchestrator";

    private readonly Meter _meter;

    /// <param name="orchestrator">An attribute of the meter: several orchestrators can live in one process.</param>
    public Instruments(string orchestrator = "")
    {
        _meter = new Meter(Name, version: null, [new KeyValuePair<string, object?>("orchestrator", orchestrator)]);
        TickDuration = _meter.CreateHistogram<double>(
            "actororchestrator.tick.duration", "s", "Duration of a tick.");
        Ticks = _meter.CreateCounter<long>("actororchestrator.ticks", "{tick}", "Ticks, by outcome.");
        TxnDuration = _meter.CreateHistogram<double>(
            "actororchestrator.txn.duration", "s", "Time from sending a transaction to its response.");
        TxnSize = _meter.CreateHistogram<long>("actororchestrator.txn.size", "By", "Bytes of a transaction.");
        TxnConflicts = _meter.CreateCounter<long>(
            "actororchestrator.txn.conflicts", "{conflict}", "Guards that did not hold, by the kind of their key.");
        TxnResolutions = _meter.CreateCounter<long>(
            "actororchestrator.txn.resolutions", "{resolution}", "Transactions with a lost response, by outcome.");
        Patches = _meter.CreateCounter<long>("actororchestrator.patches", "{patch}", "Groups, by outcome.");
        GroupAttempts = _meter.CreateHistogram<int>(
            "actororchestrator.group.attempts", "{attempt}", "How often a group was evaluated.");
        BarrierWait = _meter.CreateHistogram<double>(
            "actororchestrator.barrier.wait.duration", "s", "Time from a commit until the watch has delivered it.");
        Events = _meter.CreateCounter<long>(
            "actororchestrator.watch.events", "{event}", "Watch events that were applied.");
        EventsDropped = _meter.CreateCounter<long>(
            "actororchestrator.watch.events.dropped", "{event}", "Duplicate events, and those outside the prefix.");
        Resyncs = _meter.CreateCounter<long>(
            "actororchestrator.watch.resyncs", "{resync}", "How often all keys were read again, by reason.");
        ListDuration = _meter.CreateHistogram<double>(
            "actororchestrator.list.duration", "s", "How long it took to read all keys.");
        Campaigns = _meter.CreateCounter<long>(
            "actororchestrator.campaigns", "{campaign}", "Elections won, and leadership terms by how they ended.");
        Restarts = _meter.CreateCounter<long>(
            "actororchestrator.actor.restarts", "{restart}", "Trees that were rebuilt, by the actor that failed.");
        JobsRunning = _meter.CreateUpDownCounter<long>(
            "actororchestrator.jobs.running", "{job}", "Instances of jobs and singleton actors in this process.");
        JobEnds = _meter.CreateCounter<long>("actororchestrator.jobs.ends", "{job}", "Instances, by how they ended.");
        JobSaves = _meter.CreateCounter<long>("actororchestrator.jobs.saves", "{save}", "Checkpoints written.");
        JobMessages = _meter.CreateCounter<long>(
            "actororchestrator.jobs.messages", "{message}", "Messages to jobs and singleton actors, by outcome.");
        JobCommands = _meter.CreateCounter<long>(
            "actororchestrator.jobs.commands", "{command}", "Durable commands and reminders, by outcome.");
        JobCommandDelay = _meter.CreateHistogram<double>(
            "actororchestrator.jobs.commands.delay", "s",
            "Time from storing a durable command, or from the due time of a reminder, to its first delivery.");
        EntitiesActive = _meter.CreateUpDownCounter<long>(
            "actororchestrator.entities.active", "{entity}", "Entities that have an actor in this process.");
        EntityActivations = _meter.CreateCounter<long>(
            "actororchestrator.entities.activations", "{activation}", "Actors that were started for entities.");
        DeclinedCalls = _meter.CreateCounter<long>(
            "actororchestrator.entities.declined", "{call}", "Direct calls that had to be stored, by reason.");
        ScheduleRuns = _meter.CreateCounter<long>(
            "actororchestrator.schedules.runs", "{run}", "Runs of schedules, by outcome.");
        Observe();
    }

    public Histogram<double> TickDuration { get; }

    public Counter<long> Ticks { get; }

    public Histogram<double> TxnDuration { get; }

    public Histogram<long> TxnSize { get; }

    public Counter<long> TxnConflicts { get; }

    public Counter<long> TxnResolutions { get; }

    public Counter<long> Patches { get; }

    public Histogram<int> GroupAttempts { get; }

    public Histogram<double> BarrierWait { get; }

    public Counter<long> Events { get; }

    public Counter<long> EventsDropped { get; }

    public Counter<long> Resyncs { get; }

    public Histogram<double> ListDuration { get; }

    public Counter<long> Campaigns { get; }

    public Counter<long> Restarts { get; }

    public UpDownCounter<long> JobsRunning { get; }

    public Counter<long> JobEnds { get; }

    public Counter<long> JobSaves { get; }

    public Counter<long> JobMessages { get; }

    public Counter<long> JobCommands { get; }

    public Histogram<double> JobCommandDelay { get; }

    public UpDownCounter<long> EntitiesActive { get; }

    public Counter<long> EntityActivations { get; }

    public Counter<long> DeclinedCalls { get; }

    public Counter<long> ScheduleRuns { get; }

    /// <summary>Traces of ticks and transactions.</summary>
    public ActivitySource Activities { get; } = new(Name);

    /// <summary>The trees that run, each with its latest numbers.</summary>
    public ConcurrentDictionary<string, TreeNumbers> Trees { get; } = new(StringComparer.Ordinal);

    /// <summary>How long the session may still be relied on; asked when somebody measures.</summary>
    public Func<TimeSpan> SessionRemaining { get; set; } = () => TimeSpan.Zero;

    /// <summary>Whether this process leads; asked when somebody measures.</summary>
    public Func<bool> IsOwner { get; set; } = () => false;

    /// <summary>What this process exports of its cluster.</summary>
    public WorkloadReport Cluster { get; set; } = WorkloadReport.Empty;

    public void Dispose()
    {
        _meter.Dispose();
        Activities.Dispose();
    }

    private void Observe()
    {
        _meter.CreateObservableGauge(
            "actororchestrator.revision.lag", () => Each(tree => tree.Lag), "{revision}",
            "How many revisions the store is ahead.");
        _meter.CreateObservableGauge(
            "actororchestrator.list.keys", () => Each(tree => tree.Keys), "{key}", "Keys of the snapshot.");
        _meter.CreateObservableUpDownCounter(
            "actororchestrator.groups.pending", () => Each(tree => tree.Pending), "{group}",
            "Groups that are not settled.");
        _meter.CreateObservableUpDownCounter(
            "actororchestrator.quarantine",
            () => Each(tree => tree.BadKeys, "key").Concat(Each(tree => tree.BadGroups, "group")), "{entry}",
            "Keys and groups that are quarantined.");
        _meter.CreateObservableGauge(
            "actororchestrator.session.remaining", () => SessionRemaining().TotalSeconds, "s",
            "How long the session may still be relied on.");
        _meter.CreateObservableGauge(
            "actororchestrator.owner", () => IsOwner() ? 1 : 0, "1", "1 while this process leads.");
        _meter.CreateObservableGauge(
            "actororchestrator.alerts", () => Cluster.Alerts.Select(MeasurementOf), "{alert}", "1 for each alert.");
        _meter.CreateObservableGauge(
            "actororchestrator.jobs", () => Cluster.Jobs.Select(MeasurementOf), "{job}",
            "The jobs of the cluster, by kind and state.");
        _meter.CreateObservableGauge(
            "actororchestrator.jobs.inbox", () => Cluster.Inboxes.SelectMany(SizesOf), "{message}",
            "What the inboxes of the cluster hold, by kind and state.");
        _meter.CreateObservableGauge(
            "actororchestrator.jobs.inbox.age", () => Cluster.Inboxes.Select(AgeOf), "s",
            "How long the oldest command of a kind has waited.");
        _meter.CreateObservableGauge(
            "actororchestrator.projections.lag", () => Cluster.ProjectionLags.Select(MeasurementOf), "s",
            "How long ago a projection had applied all changes.");
        _meter.CreateObservableGauge(
            "actororchestrator.schedules.next.time", NextRuns, "s", "When a schedule runs next, in Unix time.");
        _meter.CreateObservableGauge(
            "actororchestrator.schedules.last.outcome", LastRuns, "{run}", "1 for the outcome of the last run.");
    }

    private static Measurement<int> MeasurementOf(Alert alert) => new(
        1, new("severity", alert.Severity.ToString().ToLowerInvariant()),
        new("area", alert.Area.ToString().ToLowerInvariant()), new("subject", alert.Subject),
        new("code", alert.Code ?? ""));

    private static Measurement<int> MeasurementOf(JobTally jobs) =>
        new(jobs.Count, new("kind", jobs.Kind), new("state", JobAlerts.Word(jobs.State)));

    private static Measurement<double> MeasurementOf((string Name, TimeSpan Lag) projection) =>
        new(projection.Lag.TotalSeconds, new KeyValuePair<string, object?>("projection", projection.Name));

    private static Measurement<long>[] SizesOf(InboxTally inboxes) =>
    [
        new(inboxes.Commands, new("kind", inboxes.Kind), new("state", "command")),
        new(inboxes.Reminders, new("kind", inboxes.Kind), new("state", "reminder")),
        new(inboxes.DeadLetters, new("kind", inboxes.Kind), new("state", "deadLetter")),
    ];

    private static Measurement<double> AgeOf(InboxTally inboxes) =>
        new(inboxes.OldestAge.TotalSeconds, new KeyValuePair<string, object?>("kind", inboxes.Kind));

    private IEnumerable<Measurement<long>> NextRuns() =>
        from schedule in Cluster.Schedules
        where schedule.NextRunAt is not null
        select new Measurement<long>(
            schedule.NextRunAt!.Value.ToUnixTimeSeconds(),
            new KeyValuePair<string, object?>("schedule", schedule.Name));

    private IEnumerable<Measurement<int>> LastRuns() =>
        from schedule in Cluster.Schedules
        let run = ScheduleAlerts.LastRunOf(schedule)
        where run is not null
        select new Measurement<int>(
            1, new("schedule", schedule.Name), new("outcome", run.Outcome.ToString().ToLowerInvariant()));

    private IEnumerable<Measurement<long>> Each(Func<TreeNumbers, long> read, string? kind = null) =>
        Trees.Select(tree => new Measurement<long>(read(tree.Value), kind is null
            ? [new KeyValuePair<string, object?>("tree", tree.Key)]
            : [new KeyValuePair<string, object?>("tree", tree.Key), new KeyValuePair<string, object?>("kind", kind)]));
}

using System.Diagnostics.Metrics;

namespace ActorOrchestrator.Cluster.Diagnostics;

/// <summary>What an actor system on etcd counts. Names of leases are never attributes: shards have thousands.</summary>
internal sealed class Instruments : IDisposable
{
    private readonly Meter _meter;

    public Instruments(string system)
    {
        _meter = new Meter("ActorOrchestrator", version: null, [new KeyValuePair<string, object?>("system", system)]);
        LeasesHeld = _meter.CreateUpDownCounter<long>(
            "actororchestrator.cluster.leases.held", "{lease}", "Leases that this node holds.");
        LeasesLost = _meter.CreateCounter<long>(
            "actororchestrator.cluster.leases.lost", "{lease}", "Leases that ended without a release.");
        AcquireDuration = _meter.CreateHistogram<double>(
            "actororchestrator.cluster.acquire.duration", "s", "Lease request latency, by outcome.");
        Splits = _meter.CreateCounter<long>(
            "actororchestrator.cluster.splits", "{split}", "Decisions of the split-brain resolver, by outcome.");
        Joining = _meter.CreateUpDownCounter<long>(
            "actororchestrator.cluster.joining", "1", "1 while this node waits to join.");
        Lookups = _meter.CreateCounter<long>(
            "actororchestrator.cluster.lookups", "{lookup}", "Discovery lookups, by outcome.");
        OwnerPending = _meter.CreateUpDownCounter<long>(
            "actororchestrator.cluster.owner.pending", "{command}", "Commands that wait in an owner proxy.");
        OwnerCommands = _meter.CreateCounter<long>(
            "actororchestrator.cluster.owner.commands", "{command}", "Commands of an owner proxy, by outcome.");
    }

    public UpDownCounter<long> LeasesHeld { get; }

    public Counter<long> LeasesLost { get; }

    public Histogram<double> AcquireDuration { get; }

    public Counter<long> Splits { get; }

    public UpDownCounter<long> Joining { get; }

    public Counter<long> Lookups { get; }

    public UpDownCounter<long> OwnerPending { get; }

    public Counter<long> OwnerCommands { get; }

    public static KeyValuePair<string, object?> Outcome(string outcome) => new("outcome", outcome);

    public void Dispose() => _meter.Dispose();
}

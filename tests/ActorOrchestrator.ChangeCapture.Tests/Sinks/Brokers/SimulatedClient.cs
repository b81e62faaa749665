using ActorOrchestrator.ChangeCapture.Kafka;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;

/// <summary>librdkafka and its brokers, without threads. It fails the test when a partition gets a second record batch
/// before the first is reported.</summary>
internal sealed class SimulatedClient(PartitionCounts counts, Action<Parcel> report) : IProducerClient
{
    public HashSet<(string Topic, int Partition)> Held { get; } = [];

    public bool CanPause { get; init; } = true;

    public int Partitions { get; set; } = 2;

    public Func<bool> FailsToPause { get; set; } = () => false;

    public Func<Parcel, Error?> Refuse { get; set; } = _ => null;

    /// <summary>Runs in each wait. By default, the oldest batch is confirmed.</summary>
    public Action? OnWait { get; set; }

    public List<SimulatedBatch> InFlight { get; } = [];

    public List<SimulatedBatch> Appended { get; } = [];

    /// <summary>The number of record batches in each transaction.</summary>
    public List<int> Commits { get; } = [];

    public bool TryHold(IEnumerable<(string Topic, int Partition)> partitions)
    {
        Assert.True(CanPause || InFlight is []);
        bool holds = !CanPause || !FailsToPause();
        Held.UnionWith(holds ? partitions : []);
        return holds;
    }

    public Error? Queue(Parcel parcel)
    {
        int partition = parcel.Message.Partition ?? counts.Choose(parcel.Topic, parcel.KeyHash, Partitions);
        if ((partition >= Partitions ? new Error(ErrorCode.Local_UnknownPartition) : Refuse(parcel)) is { } refusal)
        {
            return refusal;
        }

        if (InFlight.Find(one => one.Target == (parcel.Topic, partition)) is not { } batch)
        {
            InFlight.Add(batch = new SimulatedBatch((parcel.Topic, partition)));
        }

        Assert.False(batch.HasLeft, $"{batch.Target} has a second record batch.");
        batch.Parcels.Add(parcel);
        batch.HasLeft = !Held.Contains(batch.Target);
        return null;
    }

    public void Release()
    {
        Held.Clear();
        InFlight.ForEach(batch => batch.HasLeft = true);
    }

    public void Wait(TimeSpan timeout)
    {
        Assert.All(InFlight, batch => Assert.True(batch.HasLeft));
        (OnWait ?? (() => Answer(InFlight[0])))();
    }

    public void Answer(SimulatedBatch batch, Error? failure = null)
    {
        InFlight.Remove(batch);
        Appended.AddRange(failure is null ? [batch] : []);
        foreach (Parcel parcel in batch.Parcels)
        {
            parcel.Failure = failure;
            report(parcel);
        }
    }

    public void EndWait()
    {
        // No wait blocks.
    }

    public void Dispose() => InFlight.Clear();

    public void Poll() => throw new NotSupportedException();

    public Dictionary<string, int> ReadPartitionCounts(TimeSpan timeout) => throw new NotSupportedException();

    public void InitTransactions(TimeSpan timeout) => Assert.Empty(Commits);

    public void BeginTransaction() => Assert.Empty(InFlight);

    public void CommitTransaction(TimeSpan timeout)
    {
        Assert.Empty(InFlight);
        Commits.Add(Appended.Count - Commits.Sum());
    }

    public void AbortTransaction(TimeSpan timeout) => throw new NotSupportedException();
}

internal sealed class SimulatedBatch((string Topic, int Partition) target)
{
    public (string Topic, int Partition) Target => target;

    public List<Parcel> Parcels { get; } = [];

    public bool HasLeft { get; set; }
}

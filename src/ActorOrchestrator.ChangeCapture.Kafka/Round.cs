namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Messages that a producer gets in one call. It owns their state until that call has ended.</summary>
internal sealed class Round
{
    private const int ManyPartitions = 16;
    private const int FewMessages = 8;

    public List<Parcel> Parcels { get; } = [];

    public long Bytes { get; private set; }

    /// <summary>Whether it begins before the previous round has ended, and so must stop if that one stops.</summary>
    public bool Overlaps { get; init; }

    /// <summary>The bytes of a record batch, for the topics that take less than the producer allows.</summary>
    public ImmutableDictionary<string, long>? Caps { get; init; }

    /// <summary>A timestamp from before its first message was queued.</summary>
    public long Began { get; set; }

    public int Confirmed { get; set; }

    public bool IsConfirmed => Confirmed == Parcels.Count;

    /// <summary>The messages that have an outcome. In each partition, they precede the others.</summary>
    public List<Parcel> Sent => IsConfirmed ? Parcels : Parcels.FindAll(one => one.IsSent);

    /// <summary>Whether it has few messages for each of many partitions, each of which costs a request.</summary>
    public bool IsSparse()
    {
        int partitions = Parcels.DistinctBy(one => one.Queue).Count();
        return partitions >= ManyPartitions && Parcels.Count < FewMessages * partitions;
    }

    public void Add(Parcel parcel)
    {
        (parcel.Round, parcel.IsSent) = (this, false);
        Parcels.Add(parcel);
        Bytes += parcel.Size;
    }
}

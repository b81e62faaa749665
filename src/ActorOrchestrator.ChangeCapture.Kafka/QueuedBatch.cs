using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>A batch of changes from the start of its encoding until the brokers have all of its messages.</summary>
internal sealed class QueuedBatch(ReadOnlyMemory<Change> changes)
{
    /// <summary>The values of a smaller batch would leave most of a pooled array unused.</summary>
    private const int ChangesForArena = 256;

    private Stage _stage;

    private enum Stage
    {
        Waiting,
        Begun,
        Withdrawn,
    }

    public ReadOnlyMemory<Change> Changes => changes;

    public ByteArena? Values { get; } = changes.Length < ChangesForArena ? null : new();

    /// <summary>Its place in the <see cref="SendWindow"/>, which also keeps the counts below.</summary>
    public long Number { get; set; }

    public Task<List<Parcel>> Encoding { get; set; } = Task.FromResult<List<Parcel>>([]);

    /// <summary>Null until they have what needs a server, such as their schema ids.</summary>
    public List<Parcel>? Parcels { get; set; }

    /// <summary>The messages that are not done.</summary>
    public int Remaining { get; set; }

    public long RemainingBytes { get; set; }

    /// <summary>About the memory of its changes and messages.</summary>
    public long HeldBytes { get; set; }

    public bool IsDone => Parcels is not null && Remaining is 0;

    /// <summary>Of the current attempt. After a failure, nothing is sent until it is replaced.</summary>
    public TaskCompletionSource Outcome { get; set; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Whether it shares no round with another batch: a barrier, or the possible cause of a failure.</summary>
    public bool IsAlone { get; set; } = changes.Span is [var first, ..] && Gathering.IsAlone(first);

    /// <summary>The only topic of its next round. Each aborted transaction would otherwise repeat the others.</summary>
    public string? SuspectTopic { get; set; }

    /// <summary>Of a round, while an invalid message is searched for.</summary>
    public int MostMessages { get; set; } = int.MaxValue;

    /// <summary><see cref="Remaining"/> when it last joined a round.</summary>
    public int RemainingBeforeRound { get; set; }

    /// <returns>Whether its messages may be sent. It can then no longer be withdrawn.</returns>
    public bool TryBegin() => _stage is Stage.Begun
        || Interlocked.CompareExchange(ref _stage, Stage.Begun, Stage.Waiting) is not Stage.Withdrawn;

    public bool TryWithdraw() =>
        Interlocked.CompareExchange(ref _stage, Stage.Withdrawn, Stage.Waiting) is not Stage.Begun;
}

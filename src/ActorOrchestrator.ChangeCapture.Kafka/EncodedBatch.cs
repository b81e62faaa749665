using System.Runtime.InteropServices;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>A batch from the start of its encoding until the brokers have all of it.</summary>
internal sealed class EncodedBatch(ReadOnlyMemory<Change> changes, ByteArena values, Task<List<Parcel>> encoding)
{
    private bool? _mayShareTransaction;
    private int _messages;

    public ReadOnlyMemory<Change> Changes => changes;

    public ByteArena Values => values;

    public Task<List<Parcel>> Encoding => encoding;

    public TaskCompletionSource NextPrepared { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The list that the <see cref="SendQueue"/> empties; null until the queue gets it.</summary>
    public List<Parcel>? Unsent { get; private set; }

    public bool IsPartlySent => Unsent?.Count < _messages;

    /// <summary>Whether it is the queue's current batch.</summary>
    public bool HasBegun { get; set; }

    /// <summary>Whether it must not overlap another batch.</summary>
    public bool IsBarrier => changes.Span is [var first, ..] && Gathering.IsAlone(first);

    /// <summary>After a rollback, the changes are read again. That would restart the snapshot of a table without a key.
    /// </summary>
    public bool MayShareTransaction => _mayShareTransaction ??=
        !IsBarrier && !MemoryMarshal.ToEnumerable(changes).Any(change => change.IsOfSnapshot);

    public List<Parcel> Complete(List<Parcel> messages)
    {
        _messages = messages.Count;
        return Unsent = messages;
    }
}

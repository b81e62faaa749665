using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Activations;

/// <summary>An instance as users see it: with its value decoded.</summary>
internal class TypedJob<TValue> : IJob<TValue>
{
    private readonly ICodec<TValue> _values;
    private volatile Decoded _decoded;

    /// <exception cref="JobException">The value cannot be read.</exception>
    public TypedJob(IUntypedJob job, ICodec<TValue> values)
    {
        (Untyped, _values) = (job, values);
        _decoded = Decode(job.ReadValue());
    }

    public string Id => Untyped.Id;

    public string MemberId => Untyped.MemberId;

    public long Token => Untyped.Token;

    public bool IsHeld => Untyped.IsHeld;

    public CancellationToken Stopping => Untyped.Stopping;

    public CancellationToken Lost => Untyped.Lost;

    public IServiceProvider Services => Untyped.Services;

    public TimeProvider Time => Untyped.Time;

    public TValue Value
    {
        get
        {
            (Decoded known, ByteString now) = (_decoded, Untyped.ReadValue());
            return ReferenceEquals(known.Bytes, now) ? known.Value : (_decoded = Decode(now)).Value;
        }
    }

    protected IUntypedJob Untyped { get; }

    public void Finish() => Untyped.Finish();

    public Task CommitAsync(JobChanges changes)
    {
        ArgumentNullException.ThrowIfNull(changes);
        return Untyped.SaveAsync(checkpoint: null, changes);
    }

    public Task<IDelivery?> ReceiveAsync() => Untyped.ReceiveAsync();

    private Decoded Decode(ByteString bytes) => new(bytes, StoredValues.Read(_values, bytes, "value"));

    private sealed record Decoded(ByteString Bytes, TValue Value);
}

/// <summary>The same with a checkpoint.</summary>
internal sealed class TypedJob<TValue, TCheckpoint>(
    IUntypedJob job, ICodec<TValue> values, ICodec<TCheckpoint> checkpoints)
    : TypedJob<TValue>(job, values), IJob<TValue, TCheckpoint>
{
    private readonly Lock _lock = new();

    // Carries the members that only another version of the program knows from each save to the next.
    private ByteString? _previous = job.Checkpoint;

    public TCheckpoint? Checkpoint { get; } =
        job.Checkpoint is { } saved ? StoredValues.Read(checkpoints, saved, "checkpoint") : default;

    public TCheckpoint? LastCheckpoint =>
        Untyped.LastCheckpoint is { } saved ? StoredValues.Read(checkpoints, saved, "checkpoint") : default;

    public Task SaveAsync(TCheckpoint checkpoint) => Untyped.SaveAsync(Encode(checkpoint));

    public Task SaveAsync(TCheckpoint checkpoint, JobChanges changes)
    {
        ArgumentNullException.ThrowIfNull(changes);
        return Untyped.SaveAsync(Encode(checkpoint), changes);
    }

    private ByteString Encode(TCheckpoint checkpoint)
    {
        ArgumentNullException.ThrowIfNull(checkpoint);
        ByteString bytes = checkpoints.Encode(checkpoint);
        lock (_lock)
        {
            bytes = StoredValues.MergeForJob(checkpoints, _previous, bytes);
            StoredValues.RequireCheckpointSize(Id, bytes);
            _previous = bytes;
        }

        return bytes;
    }
}

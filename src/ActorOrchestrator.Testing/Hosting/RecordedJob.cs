using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>A <see cref="TestJob{TValue, TCheckpoint}"/> as its test sees it, across all instances.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The sources have no timers, and their tokens outlive the job.")]
internal sealed class RecordedJob(IJob owner, JobOptions options, ByteString value, ByteString? checkpoint)
    : IUntypedJob
{
    private const int MaxSaves = 10_000;

    private readonly Lock _lock = new();
    private readonly Queue<ByteString> _saves = [];
    private readonly CancellationTokenSource _stopping = new();
    private readonly CancellationTokenSource _lost = new();
    private volatile ByteString _value = value;
    private volatile ByteString? _checkpoint = checkpoint;
    private volatile bool _isFinished;
    private object? _ownerLock;

    /// <summary>Made at its first use, which is after the test has set the job's id and clock.</summary>
    public TestJobOwner Owner =>
        LazyInitializer.EnsureInitialized(ref field!, ref _ownerLock, () => new TestJobOwner(this, options));

    public string Id => owner.Id;

    public string MemberId => owner.MemberId;

    public long Token => owner.Token;

    public IServiceProvider Services => owner.Services;

    // The inbox measures durations, which a mock that sets up only GetUtcNow cannot.
    public TimeProvider Time => owner.Time.TimestampFrequency > 0 ? owner.Time : new TimeOfDayClock(owner.Time);

    public bool IsFinished => _isFinished;

    public bool IsHeld => !_lost.IsCancellationRequested;

    public CancellationToken Stopping => _stopping.Token;

    public CancellationToken Lost => _lost.Token;

    public ByteString Value { get => _value; set => _value = value; }

    public ByteString? Checkpoint => _checkpoint;

    public ByteString? LastCheckpoint => _checkpoint;

    public IReadOnlyList<ByteString> Saves
    {
        get
        {
            lock (_lock)
            {
                return [.. _saves];
            }
        }
    }

    public ByteString ReadValue() => _value;

    public void Finish() => _isFinished |= IsHeld;

    public Task SaveAsync(ByteString checkpoint) => SaveAsync(checkpoint, new JobChanges());

    public Task SaveAsync(ByteString? checkpoint, JobChanges changes) =>
        Owner.SaveAsync(instance: null, checkpoint, changes);

    public Task<IDelivery?> ReceiveAsync() => Owner.ReceiveAsync();

    public void AskToStop() => _stopping.Cancel();

    public void Lose()
    {
        _lost.Cancel();
        _stopping.Cancel();
        Owner.Lose();
    }

    /// <summary>Called on the job's loop, which the listeners of the tokens must not hold up.</summary>
    public void OnEnded()
    {
        _ = _lost.CancelAsync();
        _ = _stopping.CancelAsync();
    }

    public void OnSaved(ByteString saved)
    {
        lock (_lock)
        {
            if (_saves.Count == MaxSaves)
            {
                _saves.Dequeue();
            }

            _saves.Enqueue(_checkpoint = saved);
        }
    }

    private sealed class TimeOfDayClock(TimeProvider mock) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => mock.GetUtcNow();
    }
}

using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>What a <see cref="TestJob{TValue, TCheckpoint}"/> has in place of etcd and a session.</summary>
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

    public RecordedInbox Inbox { get; } = new(owner, options);

    public MethodReceiver Receiver
    {
        get
        {
            lock (_lock)
            {
                return field ??= new MethodReceiver(Inbox, this);
            }
        }
    }

    public string Id => owner.Id;

    public string MemberId => owner.MemberId;

    public long Token => owner.Token;

    public IServiceProvider Services => owner.Services;

    public TimeProvider Time => owner.Time;

    public bool IsFinished => _isFinished;

    public bool IsHeld => !_lost.IsCancellationRequested;

    public CancellationToken Stopping => _stopping.Token;

    public CancellationToken Lost => _lost.Token;

    public ByteString Value { get => _value; set => _value = value; }

    public ByteString? Checkpoint => _checkpoint;

    public ByteString? LastCheckpoint => _checkpoint;

    public long Restarts { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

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

    public Task SaveAsync(ByteString? checkpoint, JobChanges changes)
    {
        if (!IsHeld)
        {
            return Task.FromException(new OperationCanceledException(
                $"AO-JOB-0310  This instance of {Id} has lost its job, and cannot save any more.", Lost));
        }

        Inbox.Commit(changes, () => Store(checkpoint));
        return Task.CompletedTask;
    }

    public Task<IDelivery?> ReceiveAsync() => Receiver.ReceiveAsync(options.AcknowledgeTimeout);

    public void AskToStop() => _stopping.Cancel();

    public void Lose()
    {
        _lost.Cancel();
        _stopping.Cancel();
        Inbox.Close();
    }

    private void Store(ByteString? saved)
    {
        if (saved is null)
        {
            return;
        }

        lock (_lock)
        {
            if (_saves.Count == MaxSaves)
            {
                _saves.Dequeue();
            }

            _saves.Enqueue(_checkpoint = saved);
        }
    }
}

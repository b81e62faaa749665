using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>An instance of production whose saves go to a <see cref="RecordedJob"/> instead of etcd.</summary>
internal sealed class RecordedInstance(IUntypedJob instance, RecordedJob recorded) : IUntypedJob
{
    public string Id => instance.Id;

    public string MemberId => instance.MemberId;

    public long Token => instance.Token;

    public bool IsHeld => instance.IsHeld;

    public CancellationToken Stopping => instance.Stopping;

    public CancellationToken Lost => instance.Lost;

    /// <summary>Not a scope, so that the test and the actor share scoped services.</summary>
    public IServiceProvider Services => recorded.Services;

    public TimeProvider Time => instance.Time;

    public ByteString? Checkpoint => instance.Checkpoint;

    public ByteString? LastCheckpoint => recorded.LastCheckpoint;

    public ByteString ReadValue() => instance.ReadValue();

    public void Finish()
    {
        if (IsHeld)
        {
            recorded.Finish();
            recorded.AskToStop();
            instance.Finish();
        }
    }

    // An instance that is not held refuses the save itself.
    public Task SaveAsync(ByteString checkpoint) =>
        IsHeld ? recorded.SaveAsync(checkpoint) : instance.SaveAsync(checkpoint);

    public Task SaveAsync(ByteString? checkpoint, JobChanges changes) =>
        IsHeld ? recorded.SaveAsync(checkpoint, changes) : instance.SaveAsync(ByteString.Empty);

    public Task<IDelivery?> ReceiveAsync() => instance.ReceiveAsync();
}

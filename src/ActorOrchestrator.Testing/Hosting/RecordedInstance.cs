using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>An instance of production with the services of a <see cref="RecordedJob"/>.</summary>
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

    public Task SaveAsync(ByteString checkpoint) => SaveAsync(checkpoint, new JobChanges());

    public Task SaveAsync(ByteString? checkpoint, JobChanges changes) =>
        recorded.Owner.SaveAsync(instance, checkpoint, changes);

    public Task<IDelivery?> ReceiveAsync() => instance.ReceiveAsync();
}

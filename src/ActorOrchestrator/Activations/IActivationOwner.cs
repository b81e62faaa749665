using ActorOrchestrator.Campaign;
using Google.Protobuf;

namespace ActorOrchestrator.Activations;

/// <summary>Decides when an <see cref="Activation"/> runs, and gives it a fence, its stored state and its commits.
/// </summary>
internal interface IActivationOwner
{
    /// <summary>The instance that starts now is lost as soon as this closes.</summary>
    FenceGate Gate { get; }

    /// <summary>The fencing token of the instance that starts now.</summary>
    long Token { get; }

    /// <summary>How long this activation's requests have waited behind those of others, in total.</summary>
    TimeSpan QueueTime => TimeSpan.Zero;

    /// <summary>Null unless the previous process has crashed.</summary>
    ICrashSuspect? Suspect => null;

    /// <summary>The state from which an instance starts. It includes all saves of earlier instances.</summary>
    (ByteString Value, ByteString? Checkpoint) Load();

    /// <summary>Called on the thread that saves, because it runs the application's codecs.</summary>
    /// <exception cref="JobException">A message cannot be stored.</exception>
    InboxChanges Encode(JobChanges changes);

    /// <summary>The state or the failures may have changed, or a <see cref="SaveQueue"/> has a save to commit.
    /// </summary>
    void OnActivationChanged();

    /// <summary>A failure was logged and counted.</summary>
    void OnFailed(Exception fault, DateTimeOffset at);
}

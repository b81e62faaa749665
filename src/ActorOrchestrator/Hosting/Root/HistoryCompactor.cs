using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Compacts etcd to the revision of one <see cref="OrchestratorOptions.CompactionInterval"/> ago.</summary>
/// <remarks>Every process notes the revisions, so that a new leader need not wait for a whole interval.</remarks>
internal sealed class HistoryCompactor(
    ICarrier carrier, OrchestratorSetting setting, RootState state, OrchestratorClient client)
{
    private const string Code = "AO-TRE-2708", Subject = "compaction";

    private long _previous;

    public void Begin()
    {
        if (setting.Options.CompactionInterval is not null)
        {
            client.Compact(revision: 0);
        }
    }

    /// <returns>False if the message is not about compaction.</returns>
    public bool Handle(object message)
    {
        switch (message)
        {
            case Due:
                // Orchestrators that hold no election have no leader.
                client.Compact(state.IsLeading || state.Leader is null ? _previous : 0);
                return true;
            case Compacted compacted:
                _previous = compacted.Current ?? _previous;
                Report(compacted.Failure);
                carrier.Remind<Due>(setting.Options.CompactionInterval!.Value);
                return true;
            default:
                return false;
        }
    }

    private void Report(StoreFailure? failure)
    {
        // Someone else has compacted further, or etcd was restored. An outage shows in the session.
        bool isLasting = failure is not null && (failure.IsDenial || failure.Class is ErrorClass.Permanent)
            && !failure.Is(EtcdErrorTexts.Compacted) && !failure.Is(EtcdErrorTexts.FutureRevision);
        if (!isLasting)
        {
            setting.Jobs.Clear(Code, Subject);
        }
        else if (setting.Jobs.Set(Code, Subject, $"etcd refuses the compaction: {failure!.Text}"))
        {
            setting.Telemetry.CompactionRefused(Code, failure.Text);
        }
    }

    /// <param name="Current">The revision of the store; null if it could not be read.</param>
    /// <param name="Failure">Of the read or the compaction; null for none.</param>
    public sealed record Compacted(long? Current, StoreFailure? Failure) : IInnerMessage;

    private sealed record Due : IInnerMessage;
}

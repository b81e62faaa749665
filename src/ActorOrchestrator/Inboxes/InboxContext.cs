using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>What the inboxes on one loop share.</summary>
/// <param name="alarms">Null if no entry waits for a time, as in the test of one job.</param>
internal sealed class InboxContext(LoopContext loop, ICommitStore store, IInboxLayout layout, InboxAlarms? alarms)
{
    // Jobs must be able to work off a backlog that has filled the inboxes, so they may exceed what others may.
    private const long HeadroomOfSaves = 2;

    private readonly InboxGate _jobs = new(
        store, layout,
        new StoreSpace(store, layout.Inbox, loop.Setting.Time, loop.Setting.Options.Advanced.AssumedQuotaBytes),
        loop.Setting.Time, HeadroomOfSaves * loop.Setting.Options.Advanced.TotalInboxLimit, loop.Setting.Continuations);

    public LoopContext Loop => loop;

    public InboxKeys Keys { get; } = layout.Inbox;

    public InboxAlarms? Alarms => alarms;

    /// <summary>The inboxes to which saves can send besides those of jobs.</summary>
    public IDestination[] OtherDestinations { get; init; } = [];

    /// <summary>Only the test kit replaces them, because it learns of message types while it runs.</summary>
    public Envelopes Codecs { get; set; } = loop.Setting.Envelopes;

    /// <summary>Runs the application's codecs. Thread-safe.</summary>
    /// <exception cref="JobException">A message cannot be stored.</exception>
    public InboxChanges Encode(JobChanges changes, JobAddress sender)
    {
        OrchestratorSetting setting = loop.Setting;
        DateTimeOffset now = setting.Time.GetUtcNow();
        return ChangeEncoder.Encode(changes, sender, setting.Options.Jobs, Codecs, setting.Encoder, now);
    }

    /// <summary>The weight up to which saves may fill an inbox.</summary>
    public long LimitOf(JobAddress receiver) =>
        HeadroomOfSaves * ChangeEncoder.KindOf(receiver.Kind, loop.Setting.Options.Jobs).Options.InboxLimit;

    public IDestination DestinationOf(JobAddress receiver) =>
        Array.Find(OtherDestinations, other => other.Keys.Has(receiver)) ?? _jobs;
}

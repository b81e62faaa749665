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

    public LoopContext Loop => loop;

    public InboxKeys Keys { get; } = layout.Inbox;

    public InboxAlarms? Alarms => alarms;

    /// <summary>For the commands and reminders of saves.</summary>
    public InboxGate Gate { get; } = new(
        store, layout, loop.Setting.Time, HeadroomOfSaves * loop.Setting.Options.Advanced.TotalInboxLimit,
        loop.Setting.Continuations);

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
    public long LimitOf(JobAddress receiver) => HeadroomOfSaves * KindOf(receiver).Options.InboxLimit;

    /// <summary>A job could create entities until the store is full. A partition only continues accepted work.
    /// </summary>
    public double? MaxStoreShareOf(JobAddress sender, JobAddress receiver) =>
        receiver.IsEntities && !loop.Setting.Options.Jobs.Exists(kind => kind.IsPartition(sender))
            ? StoreUsage.NearlyFullShare
            : null;

    private JobKind KindOf(JobAddress job) => ChangeEncoder.KindOf(job.Kind, loop.Setting.Options.Jobs);
}

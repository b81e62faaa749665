using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Tells others how the entities of a partition fare: in the log, in metrics, in the markers of full inboxes
/// and in the <see cref="PartitionReport"/>.</summary>
internal sealed class PartitionReporter(PartitionContext context)
{
    private const int MaxExamples = 5;
    private const int LargeStateBytes = StoredValues.MaxCheckpointBytes / 5 * 4;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, ByteString?> _unwritten = new(StringComparer.Ordinal);
    private readonly List<string> _largeStates = [];

    // They wait for their retries outside the inbox, and their entities are not in memory meanwhile.
    private readonly List<StoredMessage> _failingReminders = [];
    private KeyValuePair<string, ByteString?>? _writing;
    private IdReporter? _ids;
    private ByteString? _report;
    private TimeSpan _reportAt;

    private JobTelemetry Telemetry => context.Setting.Telemetry.Jobs;

    /// <summary>Takes over what the previous owner has stored.</summary>
    public void Adopt(IEnumerable<KeyValue> markers, KeyValue? report, IdLog ids)
    {
        foreach (KeyValue marker in markers)
        {
            _unwritten[marker.Key.ToStringUtf8()] = null;
        }

        _report = report?.Value;
        PartitionReport? stored = report is null ? null : PartitionReport.Decode(report.Value);
        _largeStates.AddRange(stored?.LargeStates ?? []);
        _ids = new IdReporter(context.Setting, ids, stored?.Ids);
        _reportAt = context.Setting.Now + Interval;
    }

    public void MarkFull(string entity, bool isFull) =>
        _unwritten[context.Keys.Inbox.FullMarker(context.Kind, EntityHash.Of(entity))] =
            isFull ? ByteString.Empty : null;

    /// <summary>The report may quote an error of an entity that is erased, so the same commit replaces it.</summary>
    public void OnErased(string entity)
    {
        _failingReminders.RemoveAll(reminder => entity.Equals(reminder.Header!.Entity, StringComparison.Ordinal));
        _reportAt = context.Setting.Now;
    }

    public void ReportIfDue(IEnumerable<Entity> entities)
    {
        if (context.Setting.Now < _reportAt)
        {
            return;
        }

        _reportAt = context.Setting.Now + Interval;
        ByteString? report = ReportOf([.. entities.Where(entity => entity.Commands.Count > 0)])?.Encode();
        if (report != _report)
        {
            _report = report;
            _unwritten[context.ReportKey] = report;
        }
    }

    /// <param name="batch">Is empty.</param>
    public void AddTo(PartitionBatch batch)
    {
        _writing = _unwritten.Count > 0 ? _unwritten.First() : null;
        if (_writing is { } write)
        {
            batch.TryAdd(new Dictionary<string, ByteString?>([write], StringComparer.Ordinal));
        }
    }

    public void OnCommitted(PartitionBatch batch)
    {
        if (_writing is var (key, value) && _unwritten[key] == value)
        {
            _unwritten.Remove(key);
        }

        batch.Turns.ForEach(OnCommitted);
    }

    public void OnThrown(Turn turn, Exception fault)
    {
        var entity = JobAddress.Of(context.Kind, turn.Entity);
        if (turn.Entry.Header!.Callers is null)
        {
            if (MayLog("AO-JOB-0331", fault))
            {
                Telemetry.Failed("AO-JOB-0331", entity, fault);
            }
        }
        else if (MayLog("AO-JOB-0323", fault))
        {
            // It is often an ordinary refusal, but only this process has the stack trace.
            Telemetry.CallFailed("AO-JOB-0323", turn.Entry.Header.Type, entity, fault);
        }
    }

    private bool MayLog(string code, Exception? fault = null) =>
        context.Setting.FailureLines.MayLog(context.Kind, code, fault);

    // An entity that finds the list full enters it with a later change.
    private void NoteSize(string entity, EntityRecord record)
    {
        if ((record.State?.Length ?? 0) < LargeStateBytes)
        {
            _largeStates.Remove(entity);
        }
        else if (_largeStates.Count < MaxExamples && !_largeStates.Contains(entity, StringComparer.Ordinal))
        {
            _largeStates.Add(entity);
            if (MayLog("AO-JOB-0338"))
            {
                Telemetry.StateNearLimit("AO-JOB-0338", JobAddress.Of(context.Kind, entity), record.State!.Length);
            }
        }
    }

    private void OnCommitted(TurnChanges changes)
    {
        Turn turn = changes.Turn;
        if (turn is { BeganAt: { } beganAt, Entry.Header.Attempts: 0 })
        {
            Telemetry.RecordDelay(context.Kind, beganAt - turn.Entry.ReadyAt);
        }

        if (changes.After != turn.Before)
        {
            NoteSize(turn.Entity, changes.After);
        }

        if (_failingReminders.Count > 0 && !EntityOrders.Overtakes(turn.Entry))
        {
            _failingReminders.RemoveAll(IsReplaced);
        }

        if (changes is { GivenUp: { } reason, IsFailedCall: false })
        {
            Telemetry.CountCommand(context.Kind, "given_up");
            if (MayLog("AO-JOB-0326"))
            {
                var entity = JobAddress.Of(context.Kind, turn.Entity);
                Telemetry.CommandGivenUp("AO-JOB-0326", turn.Entry.Header!.Type, entity, reason);
            }

            return;
        }

        if (changes.Failed is not { } failed)
        {
            Telemetry.CountCommand(context.Kind, changes.IsFailedCall ? "failed" : "acknowledged");
            return;
        }

        JobInbox.ReportFailure(context.Setting, context.Kind, $"{context.Kind}/{IdText.Escape(turn.Entity)}", failed);
        if (failed.Header is { Reminder: not null, RetryAt: not null } && _failingReminders.Count < MaxExamples)
        {
            _failingReminders.Add(failed);
        }

        bool IsReplaced(StoredMessage reminder) => turn.Entity.Equals(reminder.Header!.Entity, StringComparison.Ordinal)
            && (changes.After.HasCancelled(reminder) || reminder.Key.Equals(turn.Entry.Key, StringComparison.Ordinal));
    }

    private PartitionReport? ReportOf(Entity[] busy)
    {
        DateTimeOffset lateBefore = context.Now - Interval;
        LateEntity[] late =
        [
            .. busy.Select(LateEntityOf).Concat(_failingReminders.Select(LateEntity.Of))
                .Where(entity => entity.Since <= lateBefore).OrderBy(entity => entity.Since),
        ];
        IReadOnlyList<string>? large = _largeStates.Count > 0 ? _largeStates : null;
        IdReport? ids = _ids?.ReportAt(context.Now);
        var report = new PartitionReport(Commands: 0, Weight: 0, context.Spec.InboxLimit, [])
        {
            LargeStates = large,
            Ids = ids,
        };
        if (late is [])
        {
            return large is null && ids is null ? null : report;
        }

        IEnumerable<LateEntity> examples = late.Where(entity => entity.Error is not null).Take(MaxExamples)
            .Concat(late.Where(entity => entity.Error is null).Take(MaxExamples))
            .Union([late.MaxBy(entity => entity.Weight)!]);
        return report with
        {
            Commands = busy.Sum(entity => entity.Commands.Count),
            Weight = busy.Sum(entity => entity.Weight),
            Entities = [.. examples],
        };

        static LateEntity LateEntityOf(Entity entity)
        {
            var late = LateEntity.Of(entity.Commands.First!.Value.Entry);
            return late with
            {
                Error = entity.IsHeld ? "It waits until etcd has room for its changes." : late.Error,
                Weight = entity.Weight,
                RunningSince = entity.Turn?.BeganAt,
            };
        }
    }
}

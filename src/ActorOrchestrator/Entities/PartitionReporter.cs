using ActorOrchestrator.Context.Telemetry;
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

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, ByteString?> _unwritten = new(StringComparer.Ordinal);
    private readonly TokenBucket _failedCalls = new(Limits.LinesAtOnce, Limits.LinePause);

    // They wait for their retries outside the inbox, and their entities are not in memory meanwhile.
    private readonly List<StoredMessage> _failingReminders = [];
    private KeyValuePair<string, ByteString?>? _writing;
    private ByteString? _report;
    private TimeSpan _reportAt;

    private JobTelemetry Telemetry => context.Setting.Telemetry.Jobs;

    /// <summary>Takes over what the previous owner has stored.</summary>
    public void Adopt(IEnumerable<KeyValue> markers, KeyValue? report)
    {
        foreach (KeyValue marker in markers)
        {
            _unwritten[marker.Key.ToStringUtf8()] = null;
        }

        _report = report?.Value;
        _reportAt = context.Setting.Now + Interval;
    }

    public void MarkFull(string entity, bool isFull) =>
        _unwritten[context.Keys.Inbox.FullMarker(context.Kind, EntityHash.Of(entity))] =
            isFull ? ByteString.Empty : null;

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
            batch.TryAdd(new([write], StringComparer.Ordinal), commands: []);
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
            Telemetry.Failed("AO-JOB-0331", entity, fault);
        }
        else if (_failedCalls.MayTake(context.Setting.Now))
        {
            // It is often an ordinary refusal, but only this process has the stack trace.
            _failedCalls.Take(context.Setting.Now);
            Telemetry.CallFailed("AO-JOB-0323", turn.Entry.Header.Type, entity, fault);
        }
    }

    private void OnCommitted(TurnChanges changes)
    {
        Turn turn = changes.Turn;
        if (turn is { BeganAt: { } beganAt, Entry.Header.Attempts: 0 })
        {
            Telemetry.RecordDelay(context.Kind, beganAt - turn.Entry.ReadyAt);
        }

        if (_failingReminders.Count > 0 && !EntityOrders.Overtakes(turn.Entry))
        {
            _failingReminders.RemoveAll(IsReplaced);
        }

        if (changes.Failed is not { } failed)
        {
            Telemetry.CountCommand(context.Kind, changes.IsFailedCall ? "failed" : "acknowledged");
            return;
        }

        JobInbox.ReportFailure(Telemetry, context.Kind, $"{context.Kind}/{IdText.Escape(turn.Entity)}", failed);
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
        if (late is [])
        {
            return null;
        }

        IEnumerable<LateEntity> examples = late.Where(entity => entity.Error is not null).Take(MaxExamples)
            .Concat(late.Where(entity => entity.Error is null).Take(MaxExamples))
            .Union([late.MaxBy(entity => entity.Weight)!]);
        return new PartitionReport(
            busy.Sum(entity => entity.Commands.Count), busy.Sum(entity => entity.Weight), context.InboxLimit,
            [.. examples]);

        static LateEntity LateEntityOf(Entity entity) => LateEntity.Of(entity.Commands.First!.Value) with
        {
            Weight = entity.Weight,
            RunningSince = entity.Turn?.BeganAt,
        };
    }
}

using System.Globalization;
using System.Text.Json;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Schedules;

/// <summary>The commands of a schedule's runs that are not yet in the inboxes of their jobs.</summary>
/// <remarks>Each command has a numbered key, and counts only if its number is below the key <c>end</c>. That key
/// advances in the save that ends the run, so the commands of exactly one attempt count. A command's key is deleted in
/// the save that puts it into an inbox, so it is sent once. All writes are saves of the job, which its claim fences.
/// </remarks>
internal sealed class ScheduleOutbox(IJob<object, ScheduleState> job, OrchestratorSetting setting)
{
    // One of a save's messages may be the schedule's reminder.
    private const int SentAtOnce = ChangeEncoder.MaxMessages - 1;
    private const int StagedAtOnce = 100;
    private const int BytesAtOnce = 128 * 1024;

    private readonly string _prefix =
        new JobKeys(setting.Reserved.Root).OutboxOf(JobAddress.Of(ScheduleDefinition.Kind, job.Id));

    private readonly SortedDictionary<long, OutboxCommand> _commands = [];
    private long _end;

    public int Count => _commands.Count;

    public long Bytes => _commands.Values.Sum(command => (long)command.Message.Body.Length);

    private string EndKey => $"{_prefix}end";

    /// <summary>Reads the outbox, and deletes what an interrupted attempt has staged.</summary>
    public async Task LoadAsync()
    {
        List<OutboxCommand> found = [];
        await foreach (RangePage page in
            setting.Etcd.Kv.RangePagesAsync(KeyRange.Prefix(_prefix), null, job.Stopping).ConfigureAwait(true))
        {
            foreach (KeyValue stored in page.Kvs)
            {
                if (stored.Key.ToStringUtf8().Equals(EndKey, StringComparison.Ordinal))
                {
                    _end = long.Parse(stored.Value.Span, CultureInfo.InvariantCulture);
                }
                else
                {
                    found.Add(Decode(stored));
                }
            }
        }

        foreach (OutboxCommand command in found.Where(command => command.Number < _end))
        {
            _commands.Add(command.Number, command);
        }

        if (found.Count > Count)
        {
            RequestOp delete = Op.Delete(KeyRange.Between(KeyOf(_end), EndKey));
            await job.CommitAsync(new JobChanges { Writes = [delete] }).ConfigureAwait(true);
        }
    }

    public RunCommands BeginAttempt() => new(setting, Count, Bytes);

    /// <summary>The changes that send a run's commands without the outbox; null if they do not fit into one save, or
    /// could overtake earlier ones.</summary>
    public JobChanges? Bypass(List<Envelope> messages)
    {
        bool fits = messages.Count <= SentAtOnce && messages.Sum(message => message.Body.Length) <= BytesAtOnce;
        return fits && Count == 0 ? Sending(messages, writes: []) : null;
    }

    /// <returns>The changes that make the commands count. The instance must end if they are not saved.</returns>
    public async Task<JobChanges> StageAsync(List<Envelope> messages, DateTimeOffset dueAt, CancellationToken cancel)
    {
        List<OutboxCommand> staged =
            [.. messages.Select((message, at) => new OutboxCommand(OutboxCommand.Format, _end + at, dueAt, message))];
        foreach (List<OutboxCommand> batch in BatchesOf(staged, StagedAtOnce))
        {
            cancel.ThrowIfCancellationRequested();
            await job.CommitAsync(new JobChanges { Writes = [.. batch.Select(PutOf)] }).ConfigureAwait(true);
        }

        staged.ForEach(command => _commands.Add(command.Number, command));
        _end += staged.Count;
        return new JobChanges { Writes = [Op.Put(EndKey, _end.ToString(CultureInfo.InvariantCulture))] };
    }

    /// <summary>Tries each command once. After a refusal, the later commands for that job stay too, in their order.
    /// </summary>
    /// <returns>The checkpoint with the result.</returns>
    public async Task<ScheduleState> SendAsync(ScheduleState state)
    {
        Dictionary<(JobAddress To, string? Entity), JobException> refusals = [];
        foreach (List<OutboxCommand> batch in BatchesOf([.. _commands.Values], SentAtOnce))
        {
            batch.RemoveAll(command => !MayTry(command));
            if (batch.Count > 1 && await TrySendAsync(batch).ConfigureAwait(true) is null)
            {
                continue;
            }

            foreach (OutboxCommand command in batch.Where(MayTry))
            {
                JobException? refusal = await TrySendAsync([command]).ConfigureAwait(true);
                if (refusal is { Code: JobException.NotFoundCode } && HasKindOf(command))
                {
                    state = await DropAsync(state, command).ConfigureAwait(true);
                }
                else if (refusal is not null)
                {
                    refusals.Add((command.Message.To, command.Message.Entity), refusal);
                }
            }
        }

        if (refusals.Values.FirstOrDefault() is not { } first)
        {
            return state with { Outbox = null };
        }

        setting.Telemetry.Schedules.NotSent("AO-JOB-0344", job.Id, Count, $"they wait. {first.Message}");
        return OutboxPlanner.SendLater(state, Count, Bytes, first.Message, job.Time.GetUtcNow());

        bool MayTry(OutboxCommand command) => !refusals.ContainsKey((command.Message.To, command.Message.Entity));
    }

    private static JobChanges Sending(IEnumerable<Envelope> messages, ImmutableArray<RequestOp> writes)
    {
        var changes = new JobChanges { ContinueOnRefusal = true, Writes = writes };
        foreach (Envelope message in messages)
        {
            changes.Enqueue(message.To.Kind, message.To.Id, message);
        }

        return changes;
    }

    private static IEnumerable<List<OutboxCommand>> BatchesOf(List<OutboxCommand> commands, int size)
    {
        List<OutboxCommand> batch = [];
        int bytes = 0;
        foreach (OutboxCommand command in commands)
        {
            batch.Add(command);
            bytes += command.Message.Body.Length;
            if (batch.Count == size || bytes >= BytesAtOnce || ReferenceEquals(command, commands[^1]))
            {
                yield return batch;
                batch = [];
                bytes = 0;
            }
        }
    }

    private static OutboxCommand Decode(KeyValue stored) =>
        JsonSerializer.Deserialize(stored.Value.Span, ScheduleJson.Default.OutboxCommand)
            is { Version: OutboxCommand.Format } command
            ? command
            : throw new JobException(
                "AO-JOB-0303", $"The key {stored.Key.ToStringUtf8()} is damaged, or a newer release has written it.");

    /// <returns>Null if all are sent, and otherwise why none is.</returns>
    private async Task<JobException?> TrySendAsync(List<OutboxCommand> batch)
    {
        job.Stopping.ThrowIfCancellationRequested();
        try
        {
            JobChanges changes = Sending(batch.Select(command => command.Message), [.. batch.Select(DeleteOf)]);
            await job.CommitAsync(changes).ConfigureAwait(true);
        }
        catch (JobException refusal) when (job.IsHeld)
        {
            return refusal;
        }

        batch.ForEach(command => _commands.Remove(command.Number));
        return null;
    }

    private async Task<ScheduleState> DropAsync(ScheduleState state, OutboxCommand command)
    {
        ScheduleState counted = OutboxPlanner.Drop(state, command);
        await job.SaveAsync(counted, new JobChanges { Writes = [DeleteOf(command)] }).ConfigureAwait(true);
        _commands.Remove(command.Number);
        string why = $"{command.Message.Type} is dropped, because there is no job {command.Message.To}.";
        setting.Telemetry.Schedules.NotSent("AO-JOB-0344", job.Id, count: 1, why);
        return counted;
    }

    // After a deploy, the process may lack a kind whose jobs exist.
    private bool HasKindOf(OutboxCommand command) =>
        ChangeEncoder.RefusalOfKind(command.Message.To.Kind, setting.Options.Jobs) is null;

    private RequestOp PutOf(OutboxCommand command) =>
        Op.Put(KeyOf(command.Number), JsonSerializer.Serialize(command, ScheduleJson.Default.OutboxCommand));

    private RequestOp DeleteOf(OutboxCommand command) => Op.Delete(KeyOf(command.Number));

    private string KeyOf(long number) => string.Create(CultureInfo.InvariantCulture, $"{_prefix}{number:x16}");
}

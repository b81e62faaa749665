using System.Globalization;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Schedules;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Calendar;

/// <summary>Tells from one revision of etcd whether the wall clock may jump, and how far. Pure.</summary>
/// <remarks>Whatever a job does at a later time is an entry of its inbox. So nothing is passed over if the clock jumps
/// only while no entry is due, and only up to the next one. Jobs that no member can run are left out.</remarks>
/// <param name="now">By the wall clock.</param>
/// <param name="end">What is due after this time is not waited for.</param>
internal sealed class CalendarView(DateTimeOffset now, DateTimeOffset end)
{
    private DateTimeOffset _earliest = DateTimeOffset.MaxValue;

    /// <summary>What must happen before the clock may jump, for a message; null if nothing must.</summary>
    public string? Awaited { get; private set; }

    /// <summary>The next time at which something is due, or the end.</summary>
    public DateTimeOffset Next => _earliest < end ? _earliest : end;

    public bool IsAtEnd => Awaited is null && now >= end;

    /// <summary>Called before the keys of a group are read, which would lack a job that is declared meanwhile.
    /// </summary>
    public void AddStarting(CalendarGroup group)
    {
        if (Array.Find(group.Members, member => member.IsDeclaringJobs) is { } starting)
        {
            Awaited ??= $"{starting.Id} stores its declared jobs and schedules";
        }
    }

    /// <param name="group">The members of one orchestrator.</param>
    /// <param name="stored">All keys of the group's range.</param>
    public void Add(CalendarGroup group, IEnumerable<KeyValue> stored)
    {
        (JobKeys keys, CalendarMember[] members) = (group.Keys, group.Members);
        var states = stored.Select(KeyState.Of).ToDictionary(state => state.Key);
        ILookup<string, StoredMessage> inboxes = EntriesOf(keys.Inbox, states.Values);
        foreach (KeyState state in states.Values)
        {
            if (!keys.Specs.TryParse(state.Key, out string? path))
            {
                continue;
            }

            var job = new StoredJob(
                keys, path, state, states.GetValueOrDefault(keys.Claims.At(path).Key), ReportKey: null,
                states.GetValueOrDefault(keys.Checkpoint(path))?.Value);
            if (job.Spec is { ShouldRun: true } spec && members.Any(member => member.CanRun(path, spec)))
            {
                AddJob(job, members, inboxes[path]);
                AddIfPartition(keys.Inbox, JobAddress.FromPath(path), states);
            }
        }
    }

    private static ILookup<string, StoredMessage> EntriesOf(InboxKeys keys, IEnumerable<KeyState> stored)
    {
        var entries =
            from state in stored
            where keys.All.Contains(state.Key)
            orderby state.CreateRevision, state.Key
            let entry = keys.Parse(state.Key.ToString())
            where entry is not null
            select (entry.Value.Path, Message: new StoredMessage(entry.Value.Name, state.Value));
        return entries.ToLookup(entry => entry.Path, entry => entry.Message, StringComparer.Ordinal);
    }

    private void AddJob(StoredJob job, CalendarMember[] members, IEnumerable<StoredMessage> inbox)
    {
        string? holder = job.Claim?.Member;
        if (Array.Find(members, member => member.Id.Equals(holder, StringComparison.Ordinal)) is not { } owner)
        {
            Awaited ??= $"a running member takes {job.Path}";
            return;
        }

        if (JobAddress.FromPath(job.Path).Kind is ScheduleDefinition.Kind)
        {
            AddSchedule(JobAddress.FromPath(job.Path).Id, owner, job.Checkpoint);
        }

        // Later commands and reminders wait behind the first of their kind, also while that waits for its retry.
        StoredMessage[] commands =
            [.. inbox.Where(entry => entry.Name.StartsWith(InboxKeys.Commands, StringComparison.Ordinal))];
        if (commands is [var first, ..])
        {
            AddEntry(job.Path, first, first.NotBefore);
        }

        if (inbox.Where(entry => entry.IsReminder).MinBy(entry => entry.Name, StringComparer.Ordinal) is { } reminder
            && !Array.Exists(commands, command => command.Precedes(reminder)))
        {
            AddEntry(job.Path, reminder, reminder.NotBefore);
        }
    }

    private void AddIfPartition(InboxKeys inbox, JobAddress job, Dictionary<EtcdKey, KeyState> stored)
    {
        var keys = new EntityKeys(inbox, job.Kind);
        int partitions = EntityKeys.PartitionsOf(stored.GetValueOrDefault(EtcdKey.Of(keys.Layout))?.Value);
        if (!int.TryParse(job.Id, CultureInfo.InvariantCulture, out int number) || number < 0 || number >= partitions)
        {
            return;
        }

        IEnumerable<StoredMessage> firstCommands = Below(keys.Entry(""), InboxKeys.Commands)
            .Where(command => command.Header?.Entity is { } id && EntityHash.PartitionOf(id, partitions) == number)
            .DistinctBy(command => command.Header!.Entity, StringComparer.Ordinal);
        foreach (StoredMessage entry in firstCommands.Concat(Below(keys.Reminder(number, ""), InboxKeys.Reminders)))
        {
            AddEntry($"{job.Kind}/{entry.Header?.Entity}", entry, entry.NotBefore);
        }

        IEnumerable<StoredMessage> Below(string folder, string group)
        {
            var prefix = ByteString.CopyFromUtf8(folder + group);
            return from state in stored.Values
                   where state.Key.Bytes.Span.StartsWith(prefix.Span)
                   orderby state.CreateRevision, state.Key
                   select new StoredMessage(state.Key.Bytes.ToStringUtf8()[folder.Length..], state.Value);
        }
    }

    private void AddSchedule(string name, CalendarMember owner, ByteString? checkpoint)
    {
        ScheduleState? state = checkpoint is null ? null : ScheduleState.Codec.Read(checkpoint.Span);
        ScheduleDefinition? own = owner.FindSchedule(name);
        if (state is null || (state.Expression, state.TimeZone) != (own?.Expression, own?.TimeZone))
        {
            Awaited ??= $"{owner.Id} plans the schedule {name}";
        }
        else if (state.IsRunning && (state.Run!.IsManual || state.Run.DueAt <= end))
        {
            Awaited ??= $"the run of the schedule {name} ends";
        }
    }

    private void AddEntry(string path, StoredMessage entry, DateTimeOffset dueAt)
    {
        if (dueAt <= now && dueAt <= end)
        {
            Awaited ??= $"{path} acknowledges its {entry.Header?.Type}";
        }
        else if (dueAt < _earliest)
        {
            _earliest = dueAt;
        }
    }
}

using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;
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

    public HashSet<string> KindsWithReminders { get; } = new(StringComparer.Ordinal);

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
    /// <param name="stored">At least all keys of the group's range.</param>
    public void Add(CalendarGroup group, KeyMap stored)
    {
        RunnableJobs runnable = group.RunnableIn(stored);
        if (runnable.Unclaimed is { } unclaimed)
        {
            Awaited ??= $"a running member takes {unclaimed}";
        }

        foreach ((string path, CalendarMember owner) in runnable.Jobs)
        {
            AddJob(group.Keys, path, owner, stored);
        }

        foreach ((string kind, bool[] partitions) in runnable.Partitions)
        {
            AddEntities(runnable.EntitiesOf(kind), partitions, stored);
        }
    }

    private static IEnumerable<KeyState> Below(KeyMap stored, string prefix) =>
        stored.Below(ByteString.CopyFromUtf8(prefix));

    /// <summary>In the order in which they are delivered.</summary>
    private static StoredMessage[] CommandsIn(KeyMap stored, string inbox) =>
    [
        .. Below(stored, inbox + InboxKeys.Commands).OrderBy(state => state.CreateRevision)
            .Select(state => EntryOf(inbox, state)),
    ];

    // Their keys begin with their times.
    private static StoredMessage? FirstReminderIn(KeyMap stored, string folder) =>
        Below(stored, folder + InboxKeys.Reminders).FirstOrDefault() is { } first ? EntryOf(folder, first) : null;

    private static StoredMessage EntryOf(string folder, KeyState state) =>
        new(state.Key.Bytes.ToStringUtf8()[folder.Length..], state.Value);

    private void AddJob(JobKeys keys, string path, CalendarMember owner, KeyMap stored)
    {
        if (JobAddress.FromPath(path) is { Kind: ScheduleDefinition.Kind } schedule)
        {
            AddSchedule(schedule.Id, owner, stored.Find(keys.Checkpoint(path))?.Value);
        }

        // Later commands and reminders wait behind the first of their kind, also while that waits for its retry.
        string inbox = keys.Inbox.Entry(path, "");
        StoredMessage[] commands = CommandsIn(stored, inbox);
        if (commands is [var first, ..])
        {
            AddEntry(path, first, first.NotBefore);
        }

        if (FirstReminderIn(stored, inbox) is { } reminder
            && !Array.Exists(commands, command => command.Precedes(reminder)))
        {
            AddEntry(path, reminder, reminder.NotBefore);
        }
    }

    /// <param name="runs">For each partition, whether a member can run it.</param>
    private void AddEntities(EntityKeys keys, bool[] runs, KeyMap stored)
    {
        string kind = keys.Address.Kind;
        HashSet<string> waiting = new(StringComparer.Ordinal);
        foreach (StoredMessage command in CommandsIn(stored, keys.Entry("")))
        {
            if (command.Header is not { Entity: { } id } header || !runs[EntityHash.PartitionOf(id, runs.Length)])
            {
                continue;
            }

            // Later commands wait behind the entity's first one, but expire on time.
            if (waiting.Add(id))
            {
                AddEntry($"{kind}/{id}", command, command.NotBefore);
            }

            if (header.Deadline is { } deadline)
            {
                AddEntry($"{kind}/{id}", command, deadline);
            }
        }

        if (!Below(stored, keys.AllReminders).Any())
        {
            return;
        }

        KindsWithReminders.Add(kind);
        for (int partition = 0; partition < runs.Length; partition++)
        {
            if (runs[partition] && FirstReminderIn(stored, keys.Reminder(partition, "")) is { } reminder)
            {
                AddEntry($"{kind}/{reminder.Header?.Entity}", reminder, reminder.NotBefore);
            }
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
            Awaited ??= $"the run of the schedule {name} ends, whose delays take real time";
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

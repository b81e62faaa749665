using System.Text.Json.Serialization;

namespace ActorOrchestrator;

/// <summary>The durable commands, reminders and dead letters that etcd holds for one job.</summary>
/// <param name="Kind">Of the job.</param>
/// <param name="Id">The job.</param>
public sealed record InboxStatus(string Kind, string Id)
{
    /// <summary>The commands that are not acknowledged, including one that is being handled.</summary>
    public long Commands { get; init; }

    /// <summary>The reminders that are not acknowledged.</summary>
    public long Reminders { get; init; }

    /// <summary>The commands and reminders that are not retried any more.</summary>
    public long DeadLetters { get; init; }

    /// <summary>When the oldest command was stored, by its sender's clock; null if none waits.</summary>
    public DateTimeOffset? OldestCommandAt { get; init; }

    /// <summary>When the next reminder is due, or is retried; null if there is none.</summary>
    public DateTimeOffset? NextReminderAt { get; init; }

    /// <summary>The last error of the first command or reminder, if that is being retried; otherwise null.</summary>
    public string? LastError { get; init; }

    /// <summary>Since when that entry has been ready.</summary>
    internal DateTimeOffset? FailingSince { get; init; }

    /// <summary>As <see cref="JobOptions.InboxLimit"/> counts its entries. Only monitoring sets it.</summary>
    internal long Weight { get; init; }

    /// <summary>The first 50 commands, reminders and dead letters each. Empty in lists of inboxes.</summary>
    public ImmutableArray<InboxEntry> Entries { get; init; } = [];

    /// <summary>The job and the three counts, without the messages.</summary>
    public override string ToString() => FormattableString.Invariant(
        $"{Kind}/{Id}: {Commands} commands, {Reminders} reminders, {DeadLetters} dead letters");
}

/// <summary>A stored command, reminder or dead letter.</summary>
/// <param name="Key">Identifies it in its inbox, for retrying or discarding it.</param>
/// <param name="State">Which of the three it is.</param>
public sealed record InboxEntry(string Key, InboxEntryState State)
{
    /// <summary>The name from <c>AddMessage</c>; empty if the entry cannot be read.</summary>
    public string Type { get; init; } = "";

    /// <summary>The message as UTF-8 text, which is JSON by default.</summary>
    public string Body { get; init; } = "";

    /// <summary>The id that its sender gave it; null if it has none.</summary>
    public string? Id { get; init; }

    /// <summary>The entity that it is for; null in the inbox of a job.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? EntityId { get; init; }

    /// <summary>The name of the reminder; null for a command.</summary>
    public string? Name { get; init; }

    /// <summary>When it was stored, by its sender's clock; null if the entry cannot be read.</summary>
    public DateTimeOffset? StoredAt { get; init; }

    /// <summary>The time for which the reminder was set; null for a command.</summary>
    public DateTimeOffset? DueAt { get; init; }

    /// <summary>When it is delivered again after a failure; null if it has not failed, is a dead letter, or
    /// <see cref="IsSaved"/>.</summary>
    public DateTimeOffset? RetryAt { get; init; }

    /// <summary>When its current delivery began; null if there is none. A delivery shows here within 4 seconds.
    /// </summary>
    public DateTimeOffset? RunningSince { get; init; }

    /// <summary>Whether its handler has stored a checkpoint or commands without acknowledging it. Another delivery
    /// could apply it twice, so only a retry that names its key delivers it again.</summary>
    public bool IsSaved { get; init; }

    /// <summary>How many deliveries have failed.</summary>
    public int Attempts { get; init; }

    /// <summary>Why the last one has; null if none has.</summary>
    public string? LastError { get; init; }

    /// <summary>The exceptions of an entity's last failure, with their stack traces; null if they were not stored.
    /// </summary>
    internal string? StackTrace { get; init; }

    /// <inheritdoc cref="Inboxes.MessageHeader.KeepsOrder"/>
    internal bool KeepsOrder { get; init; }
}

/// <summary>What an entry of an inbox is.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<InboxEntryState>))]
public enum InboxEntryState
{
    /// <summary>A command that waits for its turn, or for its acknowledgement.</summary>
    Command,

    /// <summary>A reminder that waits for its time, or for its acknowledgement.</summary>
    Reminder,

    /// <summary>A command or reminder that has failed for good. It stays until it is retried or discarded.</summary>
    DeadLetter,
}

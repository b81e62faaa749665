using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator;

/// <summary>What a job commits in one transaction with its checkpoint: an acknowledgement, commands for other jobs, and
/// its own reminders. Not thread-safe.</summary>
/// <remarks>A save can have up to 20 commands and reminders, with 256 KiB in total.</remarks>
/// <example><code>
/// await job.SaveAsync(imported += d.Message.Rows, new JobChanges()
///     .Acknowledge(d)
///     .Enqueue("indexers", "main", new IndexRows(d.Message.Rows)));
/// </code></example>
public sealed class JobChanges
{
    private List<(string Kind, string JobId, object Command)>? _commands;
    private List<(string Name, object? Message, DateTimeOffset DueAt)>? _reminders;

    /// <summary>Whether the instance continues if the save is refused because a receiver does not exist or has no room.
    /// The delivery then stays open. Await the save, and change the state in memory only after it has succeeded.
    /// </summary>
    /// <value>The default is false: the instance is restarted from its checkpoint, because its memory may have what was
    /// not committed.</value>
    public bool ContinueOnRefusal { get; init; }

    internal IDelivery? Acknowledged { get; private set; }

    /// <summary>Further puts and deletes: the outbox of a schedule.</summary>
    internal ImmutableArray<RequestOp> Writes { get; init; } = [];

    internal IReadOnlyList<(string Kind, string JobId, object Command)> Commands => _commands ?? [];

    /// <summary>Each name once. A null message cancels the reminder.</summary>
    internal IReadOnlyList<(string Name, object? Message, DateTimeOffset DueAt)> Reminders => _reminders ?? [];

    /// <summary>Removes the delivered command or reminder from the inbox, so that the next one is delivered.</summary>
    /// <exception cref="InvalidOperationException">Another delivery was added before.</exception>
    public JobChanges Acknowledge(IDelivery delivery)
    {
        ArgumentNullException.ThrowIfNull(delivery);
        if (Acknowledged is not null && !ReferenceEquals(Acknowledged, delivery))
        {
            throw new InvalidOperationException("A job has one delivery at a time, so a save acknowledges only one.");
        }

        Acknowledged = delivery;
        return this;
    }

    /// <summary>Adds a durable command for a job, which may be this one. It needs no id, because the save is committed
    /// at most once.</summary>
    /// <param name="kind">Added to this process by <c>AddJobs</c>, <c>AddSingleton</c> or <c>AddJobClient</c>.</param>
    /// <param name="jobId">The job must exist when the save is committed.</param>
    /// <param name="command">Its type needs <c>AddMessage</c>. Up to 64 KiB when it is encoded.</param>
    public JobChanges Enqueue(string kind, string jobId, object command)
    {
        ArgumentException.ThrowIfNullOrEmpty(kind);
        ArgumentNullException.ThrowIfNull(jobId);
        ArgumentNullException.ThrowIfNull(command);
        (_commands ??= []).Add((kind, jobId, command));
        return this;
    }

    /// <summary>Sets a reminder of this job, in place of one with the same name.</summary>
    /// <param name="name">1 to 256 characters.</param>
    /// <param name="message">Its type needs <c>AddMessage</c>. Up to 64 KiB when it is encoded.</param>
    /// <param name="dueAt">It is never delivered before this time, by the clock of the job's process.</param>
    public JobChanges Schedule(string name, object message, DateTimeOffset dueAt)
    {
        ArgumentNullException.ThrowIfNull(message);
        return SetReminder(name, message, dueAt);
    }

    /// <summary>Cancels a reminder of this job, if it exists.</summary>
    public JobChanges CancelReminder(string name) => SetReminder(name, message: null, dueAt: default);

    private JobChanges SetReminder(string name, object? message, DateTimeOffset dueAt)
    {
        ArgumentNullException.ThrowIfNull(name);
        _reminders ??= [];
        _reminders.RemoveAll(reminder => reminder.Name.Equals(name, StringComparison.Ordinal));
        _reminders.Add((name, message, dueAt));
        return this;
    }
}

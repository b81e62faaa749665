using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Inboxes;

/// <summary>The <see cref="JobChanges"/> of one save, checked and encoded.</summary>
/// <param name="Acknowledged">Null if the save acknowledges nothing.</param>
/// <param name="Messages">The commands in their order, and the reminders that are set.</param>
/// <param name="Cancelled">The names of the reminders that are cancelled.</param>
internal sealed record InboxChanges(
    DeliveryTicket? Acknowledged, ImmutableArray<OutgoingMessage> Messages, ImmutableArray<string> Cancelled)
{
    // Each takes up to four of the 128 operations that etcd allows in a transaction.
    public const int MaxMessages = 20;

    private const int MaxBytes = 256 * 1024;

    public static InboxChanges None { get; } = new(Acknowledged: null, [], []);

    /// <inheritdoc cref="JobChanges.ContinueOnRefusal"/>
    public bool ContinueOnRefusal { get; init; }

    /// <inheritdoc cref="JobChanges.Writes"/>
    public ImmutableArray<RequestOp> Writes { get; init; } = [];

    /// <summary>Whether it sets or cancels the reminder with this name.</summary>
    public bool ChangesReminder(string name) => Cancelled.Contains(name, StringComparer.Ordinal)
        || Messages.Any(message => name.Equals(message.Reminder, StringComparison.Ordinal));

    public InboxChanges WithoutSetting(string reminder) => this with
    {
        Messages = Messages.RemoveAll(message => reminder.Equals(message.Reminder, StringComparison.Ordinal)),
    };

    /// <returns>Null if the kind is among those that the process has added.</returns>
    public static JobException? RefusalOfKind(string kind, List<JobKind> kinds) =>
        kinds.Exists(added => added.Name.Equals(kind, StringComparison.Ordinal))
            ? null
            : new JobException(
                "AO-JOB-0301", $"This process has no kind of jobs \"{kind}\". Add it with AddJobs or AddJobClient.");

    /// <exception cref="JobException">The save has too many messages.</exception>
    private static void RequireCount(JobChanges changes, string path)
    {
        int count = changes.Commands.Count + changes.Reminders.Count;
        if (count > MaxMessages)
        {
            throw new JobException(
                "AO-JOB-0302",
                $"A save of {path} has {count} commands and reminders. Allowed: up to {MaxMessages}. Commit them in "
                + "several saves, and record the progress in the checkpoint.");
        }
    }

    /// <param name="changes">As the job has made them.</param>
    /// <param name="path">Of the job.</param>
    /// <param name="kinds">Those that the process has added.</param>
    /// <param name="envelopes">Runs the application's codecs.</param>
    /// <param name="encoder">Of the process.</param>
    /// <param name="now">The time of the process.</param>
    /// <exception cref="JobException">A message cannot be stored.</exception>
    public static InboxChanges Of(
        JobChanges changes, string path, List<JobKind> kinds, Envelopes envelopes, MessageEncoder encoder,
        DateTimeOffset now)
    {
        DeliveryTicket? ticket = changes.Acknowledged is { } delivery ? DeliveryTicket.Of(delivery) : null;
        if (changes.Commands.Count + changes.Reminders.Count == 0)
        {
            return new InboxChanges(ticket, [], []) { Writes = changes.Writes };
        }

        RequireCount(changes, path);
        List<OutgoingMessage> messages = [];
        List<string> cancelled = [];
        foreach ((string kind, string jobId, object command) in changes.Commands)
        {
            if (RefusalOfKind(kind, kinds) is { } refusal)
            {
                throw refusal;
            }

            Envelope packed = command as Envelope ?? envelopes.Pack(JobKeys.PathOf(kind, jobId), command);
            messages.Add(encoder.Command(packed, id: null, now, Activity.Current));
        }

        foreach ((string name, object? message, DateTimeOffset dueAt) in changes.Reminders)
        {
            if (message is null)
            {
                JobKeys.RequireName(name, "name of a reminder");
                cancelled.Add(name);
            }
            else
            {
                messages.Add(encoder.Reminder(envelopes.Pack(path, message), name, dueAt, now));
            }
        }

        int bytes = messages.Sum(message => message.Value.Length);
        return bytes <= MaxBytes
            ? new InboxChanges(ticket, [.. messages], [.. cancelled])
            {
                ContinueOnRefusal = changes.ContinueOnRefusal,
                Writes = changes.Writes,
            }
            : throw new JobException(
                "AO-JOB-0302", $"The messages of a save of {path} have {bytes} bytes. Allowed: up to {MaxBytes}.");
    }
}

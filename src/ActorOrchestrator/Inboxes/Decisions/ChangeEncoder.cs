using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>Checks and encodes the <see cref="JobChanges"/> of one save.</summary>
internal static class ChangeEncoder
{
    // Each takes up to four of the 128 operations that etcd allows in a transaction.
    public const int MaxMessages = 20;

    private const int MaxBytes = 256 * 1024;

    /// <returns>Null if the kind is among those that the process has added.</returns>
    public static JobException? RefusalOfKind(string kind, List<JobKind> kinds) =>
        kinds.Exists(added => added.Name.Equals(kind, StringComparison.Ordinal))
            ? null
            : new JobException(
                "AO-JOB-0301",
                $"This process has no entities or jobs of the kind \"{kind}\". Add entities with AddEntities or "
                + "AddEntityClient, and jobs with AddJobs or AddJobClient.");

    /// <exception cref="JobException">The process has not added the kind.</exception>
    public static JobKind KindOf(string kind, List<JobKind> kinds) =>
        kinds.Find(added => added.Name.Equals(kind, StringComparison.Ordinal)) ?? throw RefusalOfKind(kind, kinds)!;

    /// <exception cref="JobException">The save has too many messages.</exception>
    private static void RequireCount(JobChanges changes, JobAddress path)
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

    /// <param name="kinds">Those that the process has added.</param>
    /// <param name="envelopes">Runs the application's codecs.</param>
    /// <exception cref="JobException">A message cannot be stored.</exception>
    public static InboxChanges Encode(
        JobChanges changes, JobAddress path, List<JobKind> kinds, Envelopes envelopes, MessageEncoder encoder,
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
            JobKind receiver = KindOf(kind, kinds);
            Envelope packed = command as Envelope ?? envelopes.Pack(receiver, jobId, command);
            messages.Add(encoder.Command(packed, id: null, now, Activity.Current));
        }

        foreach ((string name, object? message, DateTimeOffset dueAt) in changes.Reminders)
        {
            if (message is null)
            {
                JobAddress.RequireName(name, "name of a reminder");
                cancelled.Add(name);
            }
            else
            {
                messages.Add(encoder.Reminder(envelopes.Encode(path, message), name, dueAt, now));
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

using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>The room that a sender needs in one inbox.</summary>
/// <param name="Weight">Of all that it is about to add; 0 if that is reserved already.</param>
/// <param name="Limit">Of the inbox.</param>
internal readonly record struct InboxDemand(JobAddress Path, int Weight, long Limit, DemandSource Source)
{
    // Lets a handler set its next reminders, but no job use reminders as storage.
    private const int ReserveForReminders = 20;

    /// <summary>A job keeps up if it should run, and none of its commands has waited for this long.</summary>
    public static TimeSpan MaxWait { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How many of the new entries are reminders.</summary>
    public int Reminders { get; init; }

    /// <summary>Those that have the weight.</summary>
    public IReadOnlyList<OutgoingMessage> Messages { get; init; } = [];

    /// <param name="option">That sets the limit.</param>
    /// <returns>Null unless a message from outside would not even fit into an empty inbox.</returns>
    public JobException? FindOversized(string option) => Weight <= Limit || Source is not DemandSource.Outside
        ? null
        : new JobException(
            "AO-JOB-0302",
            $"The message counts as {Weight}, and the {option} of {Path.Kind} is {Limit}. {InboxWeight.Rule}");

    /// <summary>Whether the limit of all inboxes does not apply, so that other jobs cannot block this one.</summary>
    /// <param name="reminders">How many the inbox has.</param>
    public bool IsExempt(bool keepsUp, long reminders) =>
        keepsUp && (Reminders == 0 || reminders + Reminders <= ReserveForReminders);
}

/// <summary>Who needs room. A store that is nearly full refuses new work before the work that follows from it.
/// </summary>
internal enum DemandSource
{
    /// <summary>Any code that calls a client.</summary>
    Outside,

    /// <summary>The save of a job, which may begin new work by itself.</summary>
    Save,

    /// <summary>The handler of a command that was accepted.</summary>
    AcceptedWork,
}

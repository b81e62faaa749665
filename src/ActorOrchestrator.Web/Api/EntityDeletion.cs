using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The texts for deleting an entity, from the dashboard or from <c>ao entity delete</c>.</summary>
/// <param name="Inbox">Of the entity, as it was before.</param>
internal sealed record EntityDeletion(InboxStatus Inbox)
{
    public const string RefusalCode = InboxAlerts.FailingCode;

    /// <summary>Why it is refused; null if it is not. A deletion waits behind a failing command, and would take effect
    /// at some later time when nobody expects it.</summary>
    public string? Refusal => Inbox.Entries.FirstOrDefault(IsFailingCommand) is { } failing
        ? $"{Name} cannot be deleted while its command {failing.Id ?? failing.Key} keeps failing. Discard it first."
        : null;

    public string Effect =>
        $"The state and the reminders of {Name} will be deleted permanently, after the commands that are waiting."
        + (Inbox.DeadLetters == 0
            ? ""
            : $" It keeps {ListText.CountOf(Inbox.DeadLetters, "dead letter")}, whose retry would recreate it.");

    private string Name => $"{Inbox.Kind}/{Inbox.Id}";

    public static async Task<EntityDeletion> ReadAsync(EntityStoreClient entities, string id, CancellationToken stop) =>
        new((await entities.GetAsync(id, stop)).Inbox);

    public string OutcomeOf(bool hasExisted) =>
        hasExisted ? $"{Name} is deleted." : $"{Name} had no state and no reminder, so nothing has changed.";

    private static bool IsFailingCommand(InboxEntry entry) =>
        entry is { State: InboxEntryState.Command, Name: null, Attempts: > 0 };
}

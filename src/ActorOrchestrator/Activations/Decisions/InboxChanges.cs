using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Activations;

/// <summary>The <see cref="JobChanges"/> of one save, checked and encoded.</summary>
/// <param name="Acknowledged">Null if the save acknowledges nothing.</param>
/// <param name="Messages">The commands in their order, and the reminders that are set.</param>
/// <param name="Cancelled">The names of the reminders that are cancelled.</param>
internal sealed record InboxChanges(
    DeliveryTicket? Acknowledged, ImmutableArray<OutgoingMessage> Messages, ImmutableArray<string> Cancelled)
{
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
}

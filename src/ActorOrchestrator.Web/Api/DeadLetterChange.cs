namespace ActorOrchestrator.Dashboard.Api;

/// <summary>A retry or a discard of dead letters, from the dashboard or from <c>ao inbox</c>.</summary>
/// <param name="Inbox">As it was before.</param>
/// <param name="Order">What is done.</param>
/// <param name="Key">Of one dead letter; null for all.</param>
internal sealed record DeadLetterChange(InboxStatus Inbox, DeadLetterOrder Order, string? Key)
{
    /// <summary>Whether no dead letter has the key. That cannot be told if there are more than the inbox lists.
    /// </summary>
    public bool IsKeyUnknown
    {
        get
        {
            string[] keys =
                [.. Inbox.Entries.Where(entry => entry.State is InboxEntryState.DeadLetter).Select(entry => entry.Key)];
            return Key is not null && !IsOfCommand && keys.Length >= Inbox.DeadLetters
                && !keys.Contains(Key, StringComparer.Ordinal);
        }
    }

    /// <summary>How many dead letters it is expected to affect.</summary>
    public long Count => Key is null ? Inbox.DeadLetters : 1;

    /// <summary>What it would do.</summary>
    public string Effect => Describe(Count, Order is DeadLetterOrder.Retry
        ? "will be delivered again, after the commands that are waiting"
        : "will be deleted permanently");

    private bool IsOfCommand => Order is DeadLetterOrder.Discard && Inbox.Entries.Any(
        entry => entry.State is InboxEntryState.Command && entry.Key.Equals(Key, StringComparison.Ordinal));

    private string Noun => IsOfCommand ? "waiting command" : "dead letter";

    /// <summary>What it has done.</summary>
    public string OutcomeOf(long count)
    {
        string verb = count == 1 ? "is" : "are";
        return Describe(count, Order is DeadLetterOrder.Retry ? $"{verb} queued again" : $"{verb} discarded");
    }

    /// <returns>How many dead letters it has affected.</returns>
    public Task<int> SendAsync(JobClient client, CancellationToken stop) => Order is DeadLetterOrder.Retry
        ? client.RetryDeadLettersAsync(Inbox.Kind, Inbox.Id, Key, stop)
        : client.DiscardDeadLettersAsync(Inbox.Kind, Inbox.Id, Key, stop);

    private string Describe(long count, string predicate) => count == 0
        ? $"{Inbox.Kind}/{Inbox.Id} has no dead letters, so nothing changes."
        : $"{InboxAlerts.CountOf(count, Noun)} of {Inbox.Kind}/{Inbox.Id} {predicate}.";
}

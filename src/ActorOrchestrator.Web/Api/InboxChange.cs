using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>A retry or a discard from the dashboard or from <c>ao inbox</c>, with its texts.</summary>
/// <param name="Kind">Of the jobs.</param>
/// <param name="Id">Of one job; null for all of the kind.</param>
/// <param name="Inboxes">Of those jobs, as they were before.</param>
/// <param name="Order">What is done.</param>
/// <param name="Key">Of one entry; null for all dead letters, or for all that waits for a retry.</param>
internal sealed record InboxChange(
    string Kind, string? Id, ImmutableArray<InboxStatus> Inboxes, InboxOrder Order, string? Key)
{
    /// <summary>A revision of etcd that was read before the inboxes. A dead letter that is newer was not in the
    /// preview, so it is left alone.</summary>
    public required long AsOf { get; init; }

    public required bool IsForEntities { get; init; }

    /// <summary>Whether the order applies to no entry with the key.</summary>
    public bool IsKeyUnknown => Entry is { } entry
        ? Order is InboxOrder.Retry && entry is { State: not InboxEntryState.DeadLetter, IsSaved: false }
        : Key is not null;

    /// <summary>How many dead letters, or entries with the key, it is expected to affect.</summary>
    public long Count => Key is null ? Inboxes.Sum(inbox => inbox.DeadLetters) : 1;

    /// <summary>Whether it can lose a message, or apply one twice.</summary>
    public bool NeedsConfirmation =>
        (Order is InboxOrder.Discard && Count > 0) || Entry is { IsSaved: true } or { KeepsOrder: true };

    /// <summary>What it would do.</summary>
    public string Effect => Order switch
    {
        InboxOrder.RetryNow => $"The messages of {Subject} that wait for a retry will be delivered now.",
        InboxOrder.Discard => Describe(Count, "will be deleted permanently"),
        _ when Entry is { IsSaved: true } => Describe(1, "will be applied again, although its handler has saved"),
        _ when Entry is { KeepsOrder: true } => Describe(1, "will be applied after any later changes of its row"),
        _ when IsForEntities => Describe(
            Count, "will be delivered again, after the commands that are waiting. That can recreate a deleted entity"),
        _ => Describe(Count, "will be delivered again, after the commands that are waiting"),
    };

    private InboxEntry? Entry => Inboxes.SelectMany(inbox => inbox.Entries)
        .FirstOrDefault(entry => entry.Key.Equals(Key, StringComparison.Ordinal));

    private InboxEntry? Held => Inboxes.SelectMany(inbox => inbox.Entries)
        .FirstOrDefault(entry => entry is { IsSaved: true, Attempts: > 0, State: not InboxEntryState.DeadLetter });

    private string Subject => Id is null ? Kind : $"{Kind}/{Id}";

    private string Noun => Entry?.State switch
    {
        InboxEntryState.Command => "waiting command",
        InboxEntryState.Reminder => "reminder",
        _ => Order is InboxOrder.RetryNow ? "failing message" : "dead letter",
    };

    /// <summary>The change of one inbox.</summary>
    public static async Task<InboxChange> OfAsync(
        JobClient client, InboxStatus inbox, InboxOrder order, string? key, long asOf, CancellationToken stop)
    {
        InboxReader reader = await InboxReader.OfAsync(client, inbox, stop);
        var change = new InboxChange(inbox.Kind, inbox.Id, [await reader.IncludingAsync(key, stop)], order, key)
        {
            AsOf = asOf,
            IsForEntities = reader.IsForEntities,
        };
        if (change is { IsForEntities: false, Order: InboxOrder.Discard, Entry.State: InboxEntryState.Reminder })
        {
            // The preview must not promise what the command would refuse.
            InboxRepairClient.RequireCancellableReminders(JobAddress.Of(inbox.Kind, inbox.Id));
        }

        return change;
    }

    /// <summary>What it has done.</summary>
    public string OutcomeOf(long count)
    {
        string verb = count == 1 ? "is" : "are";
        return Order switch
        {
            InboxOrder.RetryNow when count == 0 && Held is { } held =>
                $"Nothing is retried. The handler of {held.Type} has saved, so retry or discard it by its key "
                + $"{held.Key}.",
            InboxOrder.RetryNow => Describe(count, $"{verb} retried now"),
            InboxOrder.Discard => Describe(count, $"{verb} discarded"),
            _ when count < Count => $"{ListText.CountOf(count, Noun)} of {Subject} {verb} queued again, out of "
                + $"{Count}. A dead letter whose handler has saved is retried only by its key.",
            _ => Describe(count, $"{verb} queued again"),
        };
    }

    /// <returns>How many entries it has affected.</returns>
    public async Task<int> SendAsync(JobClient client, CancellationToken stop)
    {
        // Nobody was asked about a dead letter that has come since the inbox was found to have none.
        if (Count == 0 && Order is not InboxOrder.RetryNow)
        {
            return 0;
        }

        return await (IsForEntities ? SendToEntitiesAsync(client.Inboxes, stop) : SendToJobsAsync(client, stop));
    }

    private Task<int> SendToEntitiesAsync(InboxClient inboxes, CancellationToken stop)
    {
        var repairs = new EntityRepairClient(inboxes, new EntityStoreClient(inboxes, Kind)) { AsOf = AsOf };
        return Order switch
        {
            InboxOrder.RetryNow => repairs.RetryNowAsync(Id, stop),
            InboxOrder.Retry => repairs.RetryAsync(Id, Key, stop),
            _ => repairs.DiscardAsync(Id, Key, stop),
        };
    }

    private Task<int> SendToJobsAsync(JobClient client, CancellationToken stop)
    {
        if (Order is InboxOrder.RetryNow)
        {
            return client.RetryNowAsync(Kind, Id, stop);
        }

        InboxClient inboxes = client.Inboxes;
        var repairs = new InboxRepairClient(inboxes, inboxes.Etcd, inboxes.Layout) { AsOf = AsOf };
        return JobClient.Guarded(mayWrite: true, () => Id is null
            ? inboxes.ChangeAllAsync(Kind, inbox => inbox.DeadLetters > 0, RepairAsync, stop)
            : RepairAsync(JobAddress.Of(Kind, Id)));

        Task<int> RepairAsync(JobAddress job) =>
            Order is InboxOrder.Retry ? repairs.RetryAsync(job, Key, stop) : repairs.DiscardAsync(job, Key, stop);
    }

    private string Describe(long count, string predicate) => count == 0
        ? $"{Subject} has no {Noun}s, so nothing changes."
        : $"{ListText.CountOf(count, Noun)} of {Subject} {predicate}.";
}

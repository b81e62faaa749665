namespace ActorOrchestrator.Entities;

/// <summary>One entity, for tools that do not know its types.</summary>
/// <param name="State">As UTF-8 text; null if it has none.</param>
/// <param name="PartitionId">The id of the job that runs it; null if no process has ever hosted the kind.</param>
internal sealed record EntityStatus(string? State, string? PartitionId, InboxStatus Inbox)
{
    public bool Exists => State is not null || !Inbox.Entries.IsEmpty;
}

using ActorOrchestrator.Activations;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: a partition builds no transaction that etcd refuses.
/// Method: turns that have only the changes in question.
/// </summary>
public sealed class PartitionBatchTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_erasure_does_not_share_a_commit_with_a_turn_that_puts_a_ticket(bool isErasureFirst)
    {
        var turn = new Turn("ann", command: null!, EntityRecord.None);
        var command = new Envelope(JobAddress.None, "Charge", [], Ask: 0) { TicketKey = "ticket/ann/1" };
        var sending = new TurnChanges(turn) { Commands = [command], Writes = { ["state/ann"] = null } };
        var erasure = new TurnChanges(turn) { ErasedKeys = KeyRange.Prefix("ticket/ann/") };
        var batch = new PartitionBatch(ids: null!, DateTimeOffset.UnixEpoch);

        Assert.True(batch.TryAdd(isErasureFirst ? erasure : sending));
        Assert.False(batch.TryAdd(isErasureFirst ? sending : erasure));
    }
}

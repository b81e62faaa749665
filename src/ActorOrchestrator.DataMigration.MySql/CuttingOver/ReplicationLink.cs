using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>A way by which one server's writes reach another.</summary>
internal abstract record ReplicationLink(SourceServer Follower)
{
    /// <summary>Waits until the follower has applied what the other server has committed by now.</summary>
    /// <exception cref="MigrationException">The time has run out.</exception>
    public abstract Task CatchUpAsync(TaskWaiter waiter, CancellationToken stop);
}

/// <summary>Asynchronous replication.</summary>
/// <param name="Follower">The replica.</param>
/// <param name="From">Its primary. Null if that is not checked: then only what has arrived is waited for.</param>
/// <param name="Channel">The name of the connection; empty for the default one.</param>
internal sealed record ReplicaLink(SourceServer Follower, SourceServer? From, string Channel)
    : ReplicationLink(Follower)
{
    public override async Task CatchUpAsync(TaskWaiter waiter, CancellationToken stop)
    {
        BinlogCheckpoint end = From is null
            ? new BinlogCheckpoint((await ReadAsync(stop).ConfigureAwait(false))?.Received ?? default, null)
            : await From.Connection.LogEndAsync(stop).ConfigureAwait(false);
        string waiting = $"Waiting until {Follower.Name} has applied the binlog of {From?.Name ?? "its primary"}";
        await waiter.UntilAsync(
            $"{waiting}.",
            async token => await ReadAsync(token).ConfigureAwait(false) switch
            {
                null => $"{waiting}, but it has stopped being a replica.",
                var channel when channel.HasApplied(end) => null,
                { Standstill: { } why } => $"{waiting}, but {why}.",
                _ => $"{waiting} up to {end.Position}.",
            },
            stop).ConfigureAwait(false);
    }

    private async Task<ReplicaChannel?> ReadAsync(CancellationToken stop) =>
        (await Follower.ChannelsAsync(stop).ConfigureAwait(false))
        ?.Find(channel => channel.Name.Equals(Channel, StringComparison.Ordinal));
}

/// <summary>Two nodes of a Galera cluster. A commit returns before the other nodes have applied it.</summary>
internal sealed record GaleraLink(SourceServer Follower, SourceServer From) : ReplicationLink(Follower)
{
    public override async Task CatchUpAsync(TaskWaiter waiter, CancellationToken stop)
    {
        long end = await CommittedAsync(From.Connection, stop).ConfigureAwait(false);
        string waiting = $"Waiting until {Follower.Name} has applied the transactions of {From.Name}.";
        await waiter.UntilAsync(
            waiting,
            async token =>
                await CommittedAsync(Follower.Connection, token).ConfigureAwait(false) < end ? waiting : null,
            stop).ConfigureAwait(false);
    }

    private static async Task<long> CommittedAsync(ComparedServer node, CancellationToken stop) =>
        (await GaleraStatus.ReadAsync(node, stop).ConfigureAwait(false)).LastCommitted;
}

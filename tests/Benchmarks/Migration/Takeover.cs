using System.Diagnostics;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd;
using static Benchmarks.Migration.PlayedCluster;

namespace Benchmarks.Migration;

/// <summary>Gives a cluster a new leader.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="bound">Who serves what.</param>
internal sealed class Takeover(PlayedCluster cluster, Dictionary<string, string> bound)
{
    /// <summary>Replaces the leader, while tables of some tasks wait for an answer.</summary>
    /// <param name="asking">The tasks.</param>
    /// <param name="answers">How many operations they get if nobody acts on them.</param>
    /// <returns>Completes when all workers have heard their bounds again, all tables have their answers, and
    /// commands are taken.</returns>
    public async Task RunAsync(ShardedTask[] asking, int answers)
    {
        await cluster.EndLeaderAsync().ConfigureAwait(false);
        await AskAsync(asking).ConfigureAwait(false);
        var kicked = new HashSet<string>(StringComparer.Ordinal);
        await using Spectator all = await cluster.WatchAsync("", events =>
        {
            foreach ((BoundId id, _) in Puts(Keys.Bounds, events))
            {
                kicked.Add(id.Source);
            }

            answers -= Puts(Keys.PessimistOperations, events).Count() + Puts(Keys.OptimistOperations, events).Count();
            return ValueTask.FromResult(kicked.Count == bound.Count && answers <= 0);
        }).ConfigureAwait(false);
        cluster.Lead();
        MigrationReply reply = await new MigrationClient(cluster.Etcd)
            .AskAsync(new MigrationCommand.Unlock("none-db.t"), TimeSpan.FromMinutes(1)).ConfigureAwait(false);
        await all.Over.ConfigureAwait(false);
        if (reply is not MigrationReply.Refused { Code: "AO-DDL-5002" })
        {
            throw new InvalidOperationException($"{reply}");
        }
    }

    // What the leader before was told and has answered is gone.
    private async Task AskAsync(ShardedTask[] asking)
    {
        string[] old = ["work/pessimist/", "work/optimist/", "optimist/"];
        await cluster.WriteAsync(old.Select(path => Op.Delete(KeyRange.Prefix($"{Keys.Root}{path}"))))
            .ConfigureAwait(false);
        string specification = $"ADD COLUMN c{Stopwatch.GetTimestamp()} INT";
        await cluster.WriteAsync(asking.SelectMany(task => task.Reach(specification))).ConfigureAwait(false);
    }
}

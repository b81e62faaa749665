using ActorOrchestrator;

namespace Shard_Service;

/// <summary>Shares the shards between the members that are alive. Only the leader runs it.</summary>
public sealed class ShardAssigner : IReactor
{
    /// <summary>How many shards there are.</summary>
    public const int ShardCount = 6;

    /// <summary>All keys of this service begin with it.</summary>
    public static readonly KeyPrefix Prefix = KeyPrefix.Of("/shards/");

    /// <summary>The member that has a shard.</summary>
    public static readonly KeyFamily<int, string> Owners =
        KeySchema.Under(Prefix).Table<int, string>("owner/{shard}", Codec.Utf8);

    /// <summary>Computes what should change. It is called whenever keys or members have changed.</summary>
    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        string[] alive = [.. snapshot.Members.Where(member => !member.IsLeaving).Select(member => member.Id)];
        (int Shard, string Owner)[] moves =
        [
            .. from shard in Enumerable.Range(0, alive.Length == 0 ? 0 : ShardCount)
               let owner = alive[shard % alive.Length]
               // An owner that cannot be read is replaced, too. OrElse would throw, and stop all shards.
               where (snapshot.Get(Owners, shard) as Lookup<string>.Found)?.Value != owner
               select (shard, owner),
        ];

        return TickResult.Commit([.. moves.Select(move => PatchGroup.Named($"shard/{move.Shard}")
            .Mutate(Owners, move.Shard, _ => Patch.Set(move.Owner))
            .Then(() => Console.WriteLine($"shard {move.Shard} → {move.Owner}")))]);
    }
}

using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;

namespace ActorOrchestrator.DataMigration.ShardDdl.Membership;

/// <summary>Says which shards write to a merged table, and has one of them empty it when none does (decision 0067).
/// </summary>
internal sealed class MembershipComponent : IComponent
{
    private readonly SchemaShelf _schemas = new();

    public string Name => "mem";

    public Ruling? Rule(MigrationCommand command, MasterTick tick) => null;

    public ComponentPlan Reconcile(MasterTick tick) => new(
    [
        .. from task in tick.Snapshot.All(tick.Keys.Tasks)
           where task.Value is { State: TaskState.Ready, Config.ShardMode: not ShardMode.None }
               && !tick.IsTouched($"task:{task.Key}")
           from change in new MembershipPlan(tick, task.Key, task.Value, _schemas).Changes()
           select Write(tick, new ShardId(task.Key, change.Source), change.Record),
    ]);

    private static PatchGroup Write(MasterTick tick, ShardId shard, MembershipRecord? record)
    {
        PatchGroup group = tick.Group($"orders/{shard}")
            .Mutate(tick.Keys.Memberships, shard, _ => record is null ? Patch.Delete : Patch.Set(record));
        ImmutableArray<string> emptied =
        [
            .. from order in record?.Orders ?? []
               where order.Action is MembershipAction.Empty
               select $"{order.Target}",
        ];
        return emptied.IsEmpty ? group : tick.Journaled(
            group, $"task:{shard.Task}", $"All shards have left {NameList.Of(emptied)}. {shard.Source} empties it.");
    }
}

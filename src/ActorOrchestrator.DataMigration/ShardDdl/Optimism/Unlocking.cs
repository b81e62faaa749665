using System.Text.Json;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Decides a table that waits by order of an operator.</summary>
internal static class Unlocking
{
    /// <param name="unlock">What is asked for.</param>
    /// <param name="id">The lock that it names.</param>
    /// <param name="tick">The tick.</param>
    /// <param name="reading">The lock; null if there is none.</param>
    /// <param name="schemas">For reading infos.</param>
    public static Ruling Rule(
        MigrationCommand.Unlock unlock, LockId id, MasterTick tick, LockReading? reading, SchemaShelf schemas)
    {
        if (reading is null)
        {
            return new Ruling.Refuse("AO-DDL-5002", $"There is no lock {id}. `ao dm lock list` shows all.");
        }

        var writer = new LockWriter(tick, reading);
        if (reading.Lock.IsResolved && reading.Pending.IsEmpty)
        {
            return new Ruling.Accept(tick.Group($"unlock/{id}")) { Notes = ["The lock has resolved by itself."] };
        }

        if (Choose(unlock, reading) is not [ShardTableId table])
        {
            return new Ruling.Refuse(
                "AO-DDL-5107", $"An unlock applies to exactly one table, but {Asked(unlock)} names "
                + $"{Choose(unlock, reading).Length} waiting in {id}. Specify -s SOURCE -t SCHEMA.TABLE.")
            {
                Details = [.. Waiting(reading).Select(waiting => waiting.Name)],
            };
        }

        if (!IsWaiting(reading, table) || !reading.Infos.TryGetValue(table, out Lookup<OptimistInfo>.Found? info)
            || ShardChange.Of(info.Value, schemas) is not { Flaw: null } change)
        {
            return new Ruling.Refuse(
                "AO-DDL-5106", $"{table.Name} is not waiting for a decision: its stage is {StageOf(reading, table)}. "
                + "Only a table that has a conflict, or waits for other tables, can be unlocked.");
        }

        OptimistLock unlocked = reading.Lock.Unlock(table, change, unlock.Execute);
        return new Ruling.Accept(tick.Journaled(
            writer.Tell(tick.Group($"unlock/{id}"), unlocked, table), $"lock:{id}",
            $"An operator let {table.Name} {(unlock.Execute ? "execute" : "skip")} "
            + $"{string.Join("; ", info.Value.Ddls)}."))
        {
            Notes = UnlockPreview.Of(reading.Lock, table, change, unlock.Execute),
        };
    }

    /// <summary>The stage in the words of the store.</summary>
    public static string Word(ConflictStage stage) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{stage}");

    private static string Asked(MigrationCommand.Unlock unlock) =>
        unlock is { Source: "", Table: "" } ? "no table" : $"{unlock.Source} {unlock.Table}".Trim();

    private static ImmutableArray<ShardTableId> Choose(MigrationCommand.Unlock unlock, LockReading reading) =>
    [
        .. from table in unlock.Table is "" ? Waiting(reading) : reading.Infos.Keys.Union(reading.Operations.Keys)
           where unlock.Source is "" || unlock.Source.Is(table.Source)
           where unlock.Table is "" || unlock.Table.Is($"{table.Schema}.{table.Table}")
               || unlock.Table.Is($"{new TableName(table.Schema, table.Table)}")
           select table,
    ];

    private static IEnumerable<ShardTableId> Waiting(LockReading reading) =>
        reading.Operations.Keys.Where(table => IsWaiting(reading, table));

    private static bool IsWaiting(LockReading reading, ShardTableId table) =>
        !reading.IsPending(table) && reading.Operations.GetValueOrDefault(table) is
        {
            Value.Stage: ConflictStage.Detected or ConflictStage.SkipAndWaitForRedirect or ConflictStage.Error,
        };

    private static string StageOf(LockReading reading, ShardTableId table) =>
        reading.IsPending(table) ? "not decided yet"
        : reading.Operations.TryGetValue(table, out Lookup<OptimistOperation>.Found? told) ? Word(told.Value.Stage)
        : "unknown";
}

using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Answers what a lock was asked, as far as one transaction can take it.</summary>
internal static class Judgement
{
    /// <returns>The same lock if nobody needs an answer.</returns>
    public static OptimistLock Of(LockReading reading, SchemaShelf schemas)
    {
        OptimistLock settled = reading.Lock.Settle();
        OptimistLock now = settled;
        int keys = 0;
        long bytes = 0;
        foreach (ShardTableId table in reading.Pending)
        {
            OptimistLock next = now.TrySync(table, ShardChange.Of(reading.Infos[table].Value, schemas));
            if (ReferenceEquals(next, now) || MustWait(now, table, next.Operations[table]))
            {
                continue;
            }

            // An operation holds schemas of its info, and each column that is dropped is a key.
            keys += 2 + next.Operations[table].Columns.Length;
            bytes += reading.Infos[table].State.Value.Length;
            if (!ReferenceEquals(now, settled) && (keys > Limits.LockKeysPerGroup || bytes > Limits.LockBytesPerGroup))
            {
                return now;
            }

            now = next;
        }

        return ReferenceEquals(now, reading.Lock) ? Again(reading, schemas) : now;
    }

    /// <summary>Workers execute their orders at their own pace. If one was told to drop a key, and the next to drop and
    /// add it, the first DROP could come last. So a lock has one unacknowledged order at a time.</summary>
    private static bool MustWait(OptimistLock now, ShardTableId table, OptimistOperation told) =>
        told.IsOpenOrder && now.Operations.Any(other => other.Key != table && other.Value.IsOpenOrder);

    /// <summary>Judges what was refused once more (O10): others may have done, or taken back, what it contradicts.
    /// </summary>
    private static OptimistLock Again(LockReading reading, SchemaShelf schemas)
    {
        OptimistLock now = reading.Lock;
        HashSet<(TableSchema Schema, string Wish)> hopeless = [];
        ILookup<ShardTableId, string> dropped =
            now.Dropped.Keys.ToLookup(column => column.Shard, column => column.Column);
        foreach ((ShardTableId table, OptimistOperation told) in now.Operations)
        {
            if (told.Stage is not (ConflictStage.Detected or ConflictStage.Error)
                || !reading.Infos.TryGetValue(table, out Lookup<OptimistInfo>.Found? info)
                || !now.Tables.TryGetValue(table, out LockTable? schema))
            {
                continue;
            }

            // Hundreds of tables can want the same, and get the same answer.
            string wish = string.Join('\n', [.. info.Value.Ddls, .. dropped[table].Order(StringComparer.Ordinal)]);
            if (!hopeless.Add((schema.Schema, wish)))
            {
                continue;
            }

            OptimistLock next = now.TrySync(table, ShardChange.Of(info.Value, schemas));
            if (next.Operations[table].Stage != told.Stage && !MustWait(now, table, next.Operations[table]))
            {
                return next;
            }
        }

        return now;
    }
}

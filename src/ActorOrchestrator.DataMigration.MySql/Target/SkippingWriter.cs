using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>The last attempt to write a batch. While a repair permits it, changes that the target rejects are skipped
/// and counted (decision 0047). Unlike safe mode, it never overwrites a row that is in the way.</summary>
internal sealed class SkippingWriter(SubtaskConfig config, CheckpointStore store, LaneWriter writer)
{
    private const int MaxChunkRows = 128;

    private readonly RepairMarks _marks = new(config);

    /// <param name="work">Traced, with one change in each group.</param>
    /// <param name="stop">Cancels the write.</param>
    /// <returns>See <see cref="LaneWriter.WriteAsync"/>.</returns>
    public async Task<long> WriteAsync(LaneWork work, CancellationToken stop)
    {
        if (work.Batch.IsLoad || (await _marks.PermitsAsync(work.Session, stop).ConfigureAwait(false)).Count is 0)
        {
            return await writer.WriteAsync(work, stop).ConfigureAwait(false);
        }

        // Only permits that are read after the fence count: a repair that ends waits for the open transactions.
        await writer.WriteAsync(Part(work, work.Fence, []) with { Meta = work.Meta }, stop).ConfigureAwait(false);
        Dictionary<TableName, SkipPermit> permits = await _marks.PermitsAsync(work.Session, stop).ConfigureAwait(false);

        // The writer expects a last statement that finds one row. The transaction is fenced already.
        string[] savepoint =
        [
            $"SET {ServerTraits.RowSettings}",
            "SAVEPOINT chunk",
            $"UPDATE {store.Tables.Checkpoint} SET number=number WHERE subtask={store.Id} AND lane=0",
        ];
        SortedDictionary<TableName, int> skipped = [];
        long unmatched = 0;

        // A rejected chunk is rolled back and halved, until the rejected change is alone.
        for (int done = 0, size = MaxChunkRows; done < work.Groups.Count;)
        {
            List<RowGroup> chunk = work.Groups.GetRange(done, Math.Min(size, work.Groups.Count - done));
            TableName table = chunk[0].Shape.Kind.Target;
            try
            {
                unmatched += await writer.WriteAsync(Part(work, savepoint, chunk), stop).ConfigureAwait(false);
                done += chunk.Count;
                size = Math.Min(2 * size, MaxChunkRows);
            }
            catch (RunnerException rejected) when (RowErrors.IsDamage(rejected.Code)
                && (chunk.Count > 1 || permits.GetValueOrDefault(table) >= PermitFor(rejected)))
            {
                await work.Session.ExecuteAsync("ROLLBACK TO SAVEPOINT chunk", stop).ConfigureAwait(false);
                size = Math.Max(1, chunk.Count / 2);
                if (chunk.Count is 1)
                {
                    skipped[table] = skipped.GetValueOrDefault(table) + 1;
                    done++;
                }
            }
        }

        await work.Session.ExecuteAsync(skipped.Select(one => _marks.CountSql(one.Key, one.Value, store.Life)), stop)
            .ConfigureAwait(false);
        return unmatched;
    }

    private static SkipPermit PermitFor(RunnerException rejected) =>
        rejected.Code is RowErrors.MissingCode ? SkipPermit.MissingRows : SkipPermit.Conflicts;

    private static LaneWork Part(LaneWork work, string[] begin, List<RowGroup> changes) =>
        new(work.Session, work.Batch, begin, changes) { Meta = [], IsText = true, IsTraced = true };
}

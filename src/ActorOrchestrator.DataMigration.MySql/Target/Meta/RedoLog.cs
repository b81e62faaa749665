using ActorOrchestrator.DataMigration.Connectors;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>The changes of the other lanes, which lane 0 commits with the checkpoint (decision 0013).</summary>
/// <param name="store">Of the subtask.</param>
/// <param name="life">Records of earlier lives are ignored: the task starts afresh.</param>
internal sealed class RedoLog(CheckpointStore store, long life)
{
    public string ClearSql { get; } = $"DELETE FROM {store.Tables.Redo} WHERE subtask={store.Id}";

    public async Task WriteAsync(
        TargetSession session, int lane, long number, ReadOnlyMemory<byte> changes, CancellationToken stop)
    {
        int size = (int)Math.Min(TargetLimits.RedoPieceBytes, session.Server.PacketBytes / 4);
        for (int at = 0; at < changes.Length; at += size)
        {
            using MySqlCommand insert = session.Command(
                $"INSERT INTO {store.Tables.Redo} "
                + $"VALUES ({store.Id},{lane},{at / size},{number},{store.Life},@changes)");
            insert.Parameters.AddWithValue("@changes", changes.Slice(at, Math.Min(size, changes.Length - at)));
            await insert.ExecuteNonQueryAsync(stop).ConfigureAwait(false);
        }
    }

    /// <summary>The lanes that have not committed their part of a batch, with its number.</summary>
    public async Task<(int Lane, long Number)[]> OwedAsync(TargetSession session, CancellationToken stop)
    {
        List<string[]> rows = await session.QueryAsync(
            $"SELECT r.lane,r.number FROM {store.Tables.Redo} r JOIN {store.Tables.Checkpoint} c USING (subtask,lane) "
            + $"WHERE r.subtask={store.Id} AND r.piece=0 AND r.life>={life} AND r.number>c.number",
            stop).ConfigureAwait(false);
        return [.. rows.Select(row => ((int)TargetSession.Number(row[0]), TargetSession.Number(row[1])))];
    }

    public async Task<(bool IsSafe, ImmutableArray<RowChange> Rows)> ReadAsync(
        TargetSession session, int lane, CancellationToken stop)
    {
        using var bytes = new MemoryStream();
        using MySqlCommand select = session.Command(
            $"SELECT changes FROM {store.Tables.Redo} WHERE subtask={store.Id} AND lane={lane} ORDER BY piece");
        MySqlDataReader reader = await select.ExecuteReaderAsync(stop).ConfigureAwait(false);
        await using (reader.ConfigureAwait(false))
        {
            while (await reader.ReadAsync(stop).ConfigureAwait(false))
            {
                await bytes.WriteAsync((byte[])reader.GetValue(0), stop).ConfigureAwait(false);
            }
        }

        bytes.Position = 0;
        return RedoCodec.Decode(bytes);
    }
}

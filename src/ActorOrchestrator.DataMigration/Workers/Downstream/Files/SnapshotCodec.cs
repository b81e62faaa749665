using ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Files;

/// <summary>States as records: first all but the rows, then the rows of each table in pieces.</summary>
internal static class SnapshotCodec
{
    /// <summary>Stands at the end of the head, where earlier versions have nothing and read nothing.</summary>
    private const byte OneFormForEqualValues = 1;

    public static IEnumerable<MemoryStream> Write(DownstreamState state)
    {
        yield return WriteHead(state);
        foreach ((TableName name, DownstreamTable table) in state.Tables)
        {
            foreach (List<KeyValuePair<string, DownstreamRow>> rows in Pieces(table.Rows))
            {
                yield return WriteRows(name, rows);
            }
        }
    }

    /// <exception cref="InvalidDataException">Rows are missing.</exception>
    public static DownstreamState Read(RecordFile file, ScratchSpace scratch)
    {
        using var head = new PackReader(file.Read() ?? throw Incomplete());
        long expected = head.ReadInt64();
        DownstreamState state = ReadHead(head);
        bool isFormer = head.BaseStream.Position == head.BaseStream.Length;
        byte[]? record = file.Read();
        while (record is not null)
        {
            TableName name = TableOf(record);
            DownstreamTable table = state.Tables[name] with
            {
                Rows = RowSet.Of(RowsOf(name), scratch, state.Tables.Count),
            };
            expected -= table.Rows.Count;
            table = isFormer ? FormerValues.Renew(name, table, scratch) : table;
            state = state with { Tables = state.Tables.SetItem(name, table) };
        }

        return expected is 0 ? state : throw Incomplete();

        IEnumerable<PackedRow> RowsOf(TableName name)
        {
            for (; record is not null && TableOf(record) == name; record = file.Read())
            {
                foreach (PackedRow row in ReadRows(record))
                {
                    yield return row;
                }
            }
        }
    }

    private static InvalidDataException Incomplete() => new("The end of the newest snapshot is missing.");

    private static IEnumerable<List<KeyValuePair<string, DownstreamRow>>> Pieces(RowSet rows)
    {
        List<KeyValuePair<string, DownstreamRow>> piece = [];
        long size = 0;
        foreach (KeyValuePair<string, DownstreamRow> row in rows)
        {
            piece.Add(row);
            size += row.Key.Length + row.Value.Values.Sum(value => value.Length);
            if (size >= Limits.DownstreamBlock)
            {
                yield return piece;
                (piece, size) = ([], 0);
            }
        }

        if (piece.Count > 0)
        {
            yield return piece;
        }
    }

    private static MemoryStream WriteHead(DownstreamState state)
    {
        var bytes = new MemoryStream();
        using var to = new PackWriter(bytes);
        to.Write(state.Tables.Values.Sum(table => table.Rows.Count));
        to.Write7BitEncodedInt(state.Tables.Count);
        foreach ((TableName name, DownstreamTable table) in state.Tables)
        {
            to.Write(name);
            to.Write(table.Schema.ToSql(name.Table));
            to.Write(table.Collisions);
        }

        to.Write7BitEncodedInt(state.History.Length);
        foreach (ExecutedDdl ddl in state.History)
        {
            to.Write(ddl.Target);
            to.Write([ddl.Sql, ddl.Task, ddl.Source]);
            to.Write(ddl.Position);
            to.Write7BitEncodedInt((int)ddl.Outcome);
        }

        to.Write7BitEncodedInt(state.Checkpoints.Count);
        foreach ((string id, Checkpoint checkpoint) in state.Checkpoints)
        {
            to.Write(id);
            to.Write(checkpoint.Epoch);
            to.Write(checkpoint.Number);
            to.Write([.. checkpoint.Notes.Keys]);
            to.Write([.. checkpoint.Notes.Values]);
        }

        to.Write(OneFormForEqualValues);
        return bytes;
    }

    private static DownstreamState ReadHead(PackReader from)
    {
        var tables = ImmutableSortedDictionary.CreateBuilder<TableName, DownstreamTable>();
        for (int left = from.Read7BitEncodedInt(); left > 0; left--)
        {
            TableName name = from.ReadTable();
            tables[name] = new DownstreamTable(TableSchema.Parse(from.ReadString())) { Collisions = from.ReadInt64() };
        }

        var history = new ExecutedDdl[from.Read7BitEncodedInt()];
        for (int i = 0; i < history.Length; i++)
        {
            TableName target = from.ReadTable();
            ImmutableArray<string> texts = from.ReadTexts();
            history[i] = new ExecutedDdl(
                target, texts[0], texts[1], texts[2], from.ReadPosition(), (HistoryOutcome)from.Read7BitEncodedInt());
        }

        DownstreamState state = DownstreamState.Empty with { Tables = tables.ToImmutable(), History = [.. history] };
        for (int left = from.Read7BitEncodedInt(); left > 0; left--)
        {
            string id = from.ReadString();
            var checkpoint = new Checkpoint(from.ReadInt64(), from.ReadInt64());
            IEnumerable<KeyValuePair<string, string>> notes =
                from.ReadTexts().Zip(from.ReadTexts(), KeyValuePair.Create);
            state = state with
            {
                Checkpoints = state.Checkpoints.SetItem(
                    id, checkpoint with { Notes = checkpoint.Notes.AddRange(notes) }),
            };
        }

        return state;
    }

    private static MemoryStream WriteRows(TableName name, List<KeyValuePair<string, DownstreamRow>> rows)
    {
        var bytes = new MemoryStream();
        using var to = new PackWriter(bytes);
        to.Write(name);
        to.Write7BitEncodedInt(rows.Count);
        foreach ((string key, DownstreamRow row) in rows)
        {
            to.Write(key);
            to.Write(row.Values);
            to.Write(row.Origin);
            to.Write(row.Position);
        }

        return bytes;
    }

    private static TableName TableOf(byte[] record)
    {
        using var from = new PackReader(record);
        return from.ReadTable();
    }

    private static IEnumerable<PackedRow> ReadRows(byte[] record)
    {
        using var from = new PackReader(record);
        _ = from.ReadTable();
        for (int left = from.Read7BitEncodedInt(); left > 0; left--)
        {
            yield return PackedRow.Of(
                from.ReadString(), new DownstreamRow(from.ReadTexts(), from.ReadOrigin(), from.ReadPosition()));
        }
    }
}

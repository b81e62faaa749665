using System.Text;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Reads from the sources' logs which rows have changed. Only keys are decoded; the rows are then compared by
/// SQL, like all others.</summary>
/// <remarks>The log lacks what foreign keys did. So a parent that is deleted or gets another key also names the
/// children that refer to its old and new values. Their own children are vouched for by the definitions: the key that
/// has acted on the first level is the proof that the target cascades.</remarks>
internal sealed class LogChanges(TaskServers servers)
{
    private const int UuidBytes = 16;

    /// <summary>The columns by which the log names the rows of a table: as much of its key as can be decoded.</summary>
    public static ImmutableArray<ComparedColumn> LoggedKey(ComparedTable table) =>
        table.Key.TakeWhile(column => !column.IsOfRoute && CanDecode(column)).ToArray() is [_, ..] own
            ? [.. own, .. table.Key.Where(column => column.IsOfRoute)]
            : [];

    /// <summary>Where each source's log ends now.</summary>
    public async Task<ImmutableSortedDictionary<string, string>> EndsAsync(CancellationToken stop)
    {
        var ends = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (ComparedSource source in servers.Sources.Where(one => one.FollowsLog))
        {
            ends[source.Config.Source] = $"{await source.EndAsync(stop).ConfigureAwait(false)}";
        }

        return ends.ToImmutable();
    }

    /// <param name="from">Earlier ends of the logs.</param>
    /// <param name="to">Later ones.</param>
    /// <param name="tables">Those of the target that matter.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<ChangedRows> ReadAsync(
        ImmutableSortedDictionary<string, string> from, ImmutableSortedDictionary<string, string> to,
        IEnumerable<TableName> tables, CancellationToken stop)
    {
        var changes = new ChangedRows();
        ComparedSource[] moved =
        [
            .. servers.Sources.Where(source => to.TryGetValue(source.Config.Source, out string? end)
                && !end.Is(from.GetValueOrDefault(source.Config.Source, ""))),
        ];
        List<Watch> watches = [];
        foreach (TableName name in moved is [] ? [] : tables)
        {
            if (await servers.FindAsync(name, stop).ConfigureAwait(false) is { } table)
            {
                watches.AddRange(await WatchesAsync(table, stop).ConfigureAwait(false));
            }
        }

        foreach (ComparedSource source in moved)
        {
            string id = source.Config.Source;
            try
            {
                BinlogClient? log = from.TryGetValue(id, out string? start)
                    ? await source.ScanAsync(LogPlace.Parse(start), stop).ConfigureAwait(false)
                    : null;
                if (log is null)
                {
                    changes.Lose($"source {id} is now a different server");
                    continue;
                }

                await using (log.ConfigureAwait(false))
                {
                    ILookup<TableName, Watch> own = watches.Where(watch => watch.Source == source)
                        .ToLookup(watch => watch.Logged.Name);
                    await ReadAsync(log, LogPlace.Parse(to[id]), source, own, changes, stop).ConfigureAwait(false);
                }
            }
            catch (BinlogException failure)
            {
                changes.Lose($"the binlog of {id} is no longer readable ({failure.Detail.TrimEnd('.')})");
            }
        }

        return changes;
    }

    private static bool CanDecode(ComparedColumn column) => column.At(0)?.Type is { } type
        && column.Kind is not (ValueForm.Real or ValueForm.Document)
        && (type.Name is "UUID" || type.Family is ColumnFamily.Integer or ColumnFamily.Decimal or ColumnFamily.Text
            or ColumnFamily.Bytes or ColumnFamily.PaddedBytes or ColumnFamily.Date or ColumnFamily.DateTime
            or ColumnFamily.Timestamp or ColumnFamily.Time or ColumnFamily.Year);

    private static async Task ReadAsync(
        BinlogClient log, LogPlace end, ComparedSource source, ILookup<TableName, Watch> watches, ChangedRows changes,
        CancellationToken stop)
    {
        HashSet<string> prepared = new(StringComparer.Ordinal);
        while (await log.ReadAsync(stop).ConfigureAwait(false) is { } next
            && !(next is BeginEvent begin && begin.Checkpoint.Position >= end.At.Position))
        {
            switch (next)
            {
                case RowsEvent rows:
                    foreach (Watch watch in watches[new TableName(rows.Table.Schema, rows.Table.Name)])
                    {
                        Note(rows, watch, changes);
                    }

                    break;
                case QueryEvent query:
                    Note(query, source, changes);
                    break;
                case XaEvent { Step: XaStep.Start } xa:
                    prepared.Add(xa.Xid);
                    break;
                case XaEvent { Step: XaStep.Commit or XaStep.Rollback } xa when prepared.Remove(xa.Xid):
                    break;
                case XaEvent { Step: XaStep.Commit } or IncidentEvent:
                    changes.Lose($"the binlog of {source.Config.Source} lacks the rows of a transaction");
                    break;
            }
        }
    }

    private static void Note(QueryEvent query, ComparedSource source, ChangedRows changes)
    {
        var statement = new LoggedStatement(query);
        if (query.ChangesRows && !statement.Tables.Any(table => NameRules.IsHousekeeping(table.Schema, table.Table)))
        {
            changes.Lose($"a session on {source.Config.Source} has logged statements instead of rows");
        }
        else if (statement.Kind is not null && statement.Tables.Any(table => source.Tables.TargetOf(table) is not null))
        {
            changes.Add(source, statement);
        }
    }

    private static void Note(RowsEvent rows, Watch watch, ChangedRows changes)
    {
        TableName table = watch.Table.Target.Name;
        if (watch.IsOfChildren && rows.Change is RowsKind.Insert)
        {
            return;
        }

        if (watch.Columns.IsEmpty || rows.Table.Columns.Length < watch.Logged.Columns.Length)
        {
            changes.Lose(table, "it has no key that can be read from the binlog");
            return;
        }

        try
        {
            for (RowReader row = rows.Read(watch.HintsFor(rows.Table)); row.MoveNext();)
            {
                // A partial image of the new row lacks what has not changed.
                string? old = row.Before.IsEmpty ? null : watch.ValuesIn(row.Before, []);
                string? now = row.After.IsEmpty ? null : watch.ValuesIn(row.After, row.Before);
                bool isIdle = watch.IsOfChildren && string.Equals(old, now, StringComparison.Ordinal);
                foreach (string values in isIdle ? [] : new[] { old, now }.OfType<string>())
                {
                    changes.Add(table, watch.Columns, values);
                }
            }
        }
        catch (Exception wrong) when (wrong is BinlogException or FormatException or InvalidOperationException
            or InvalidCastException)
        {
            changes.Lose(table, $"a key cannot be read from the binlog ({wrong.Message.TrimEnd('.')})");
        }
    }

    private async Task<List<Watch>> WatchesAsync(ComparedTable table, CancellationToken stop)
    {
        List<Watch> watches = [];
        ImmutableArray<ComparedColumn> logged = LoggedKey(table);
        foreach ((int side, Shard shard) in table.Shards.Index())
        {
            watches.Add(new Watch(table, side, logged, shard.Table, [.. logged.Select(column => column.Name)]));
            foreach (ForeignKey key in shard.Table.ForeignKeys.Where(key => key.Cascades))
            {
                ComparedColumn?[] columns = [.. key.Columns.Select(table.Column)];
                ShownTable? parent = shard.Source.Tables.TargetOf(key.Parent) is { } target
                    && await servers.FindAsync(target, stop).ConfigureAwait(false) is { } moved
                        ? moved.Shards.FirstOrDefault(
                            one => one.Source == shard.Source && one.Table.Name.Equals(key.Parent))?.Table
                        : await ShownTable.ReadAsync(shard.Source.Server, key.Parent, stop).ConfigureAwait(false);
                if (parent is not null)
                {
                    bool isUsable = columns.All(column => column is not null && CanDecode(column));
                    watches.Add(new Watch(table, side, isUsable ? [.. columns!] : [], parent, key.ParentColumns)
                    {
                        IsOfChildren = true,
                    });
                }
            }
        }

        return watches;
    }

    /// <summary>Values in the logged rows of one table that find changed rows of a compared one.</summary>
    /// <param name="Table">The compared table.</param>
    /// <param name="Side">Its shard.</param>
    /// <param name="Columns">Its columns that have the values; none if they cannot be decoded.</param>
    /// <param name="Logged">That shard, or its parent.</param>
    /// <param name="Names">The columns of <paramref name="Logged"/> that the values come from.</param>
    private sealed record Watch(
        ComparedTable Table, int Side, ImmutableArray<ComparedColumn> Columns, ShownTable Logged,
        ImmutableArray<string> Names)
    {
        private readonly int[] _places =
            [.. Names.Select(name => Logged.Column(name) is { } column ? Logged.Columns.IndexOf(column) : -1)];

        public ComparedSource Source => Table.Shards[Side].Source;

        public bool IsOfChildren { get; init; }

        /// <summary>Servers log hidden columns behind the others.</summary>
        public ColumnHint[] HintsFor(TableMap map) =>
        [
            .. from at in Enumerable.Range(0, map.Columns.Length)
               let type = Logged.Columns.ElementAtOrDefault(at)?.Type
               select new ColumnHint(
                   type?.IsUnsigned ?? false,
                   type is { IsText: true } ? CharacterSet.FromName(type.Charset.Name) : CharacterSet.Binary,
                   type is { IsTime: true } ? type.Decimals : null),
        ];

        public string ValuesIn(ReadOnlySpan<BinlogValue> image, ReadOnlySpan<BinlogValue> fallback)
        {
            string[] values = new string[Columns.Length];
            foreach ((int at, ComparedColumn column) in Columns.Index())
            {
                int place = _places[at];
                values[at] = column.IsOfRoute
                    ? column.ConstantAt(Side)
                    : HexOf(
                        image[place].Kind is ValueKind.Absent && !fallback.IsEmpty ? fallback[place] : image[place],
                        column);
            }

            return string.Join(',', values);
        }

        /// <summary>The log leaves out the zeros at the end of a value of a fixed length.</summary>
        private static byte[] Padded(in BinlogValue value, long length)
        {
            byte[] bytes = value.GetBytes().ToArray();
            Array.Resize(ref bytes, (int)Math.Max(length, bytes.Length));
            return bytes;
        }

        private string HexOf(in BinlogValue value, ComparedColumn column)
        {
            ColumnType type = column.At(Side)!.Type;
            return value.Kind is ValueKind.Null ? ComparedColumn.NoValue : Convert.ToHexString(value.Kind switch
            {
                ValueKind.Absent => throw new FormatException("The binlog has only a part of the row."),
                _ when type.Name is "UUID" =>
                    Encoding.ASCII.GetBytes($"{new Guid(Padded(value, UuidBytes), bigEndian: true)}"),
                _ when column.Kind is ValueForm.Bytes || column.KeepsBytes =>
                    Padded(value, type.Family is ColumnFamily.PaddedBytes ? type.Length : 0),
                _ => Encoding.UTF8.GetBytes(value.GetString()),
            });
        }
    }
}

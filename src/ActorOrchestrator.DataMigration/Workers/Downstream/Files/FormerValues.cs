using ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Files;

/// <summary>Gives values that an earlier version has written the form that they have today: it kept 100 and 100.0
/// apart, so changes would not find their rows.</summary>
internal static class FormerValues
{
    public static DownstreamTable Renew(TableName name, DownstreamTable table, ScratchSpace scratch)
    {
        ImmutableArray<int> key = RowKey.Columns(name, table.Schema);
        var rows = new RowSet.Builder(RowSet.Empty, scratch);
        long collisions = table.Collisions;
        foreach (DownstreamRow old in table.Rows.Values)
        {
            DownstreamRow row = Renew(table, old);
            string itsKey = RowKey.Of(row.Values, key);
            DownstreamRow? other = rows.Find(itsKey);
            collisions += other is not null && other.Origin != row.Origin ? 1 : 0;

            // Of two rows of one table with one key, the source has deleted the older one.
            if (other is null || other.Position < row.Position)
            {
                rows.Replace(itsKey, other, row);
            }
        }

        return table with { Rows = rows.ToImmutable().Spill(scratch), Collisions = collisions };
    }

    private static DownstreamRow Renew(DownstreamTable table, DownstreamRow row)
    {
        ImmutableArray<string> values = row.Values;
        for (int i = 0; i < values.Length; i++)
        {
            string value = ValueFit.Fit(table.Schema.Columns[i].Type, values[i]) ?? values[i];
            values = value.Equals(values[i], StringComparison.Ordinal) ? values : values.SetItem(i, value);
        }

        return values == row.Values ? row : row with { Values = values };
    }
}

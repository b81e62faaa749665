using System.Globalization;
using System.Text;
using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>The text of statements that change rows. One thread at a time.</summary>
/// <param name="hasRowAlias">Whether the server wants an alias for the new row in the place of VALUES().</param>
internal sealed class RowSql(bool hasRowAlias)
{
    private readonly StringBuilder _sql = new();

    public string Insert(string verb, RowShape shape, ReadOnlySpan<RowChange> rows) =>
        Tuples(verb, shape, rows).ToString();

    /// <summary>Sets the columns that the changes name; all others keep their values.</summary>
    public string Upsert(RowShape shape, ReadOnlySpan<RowChange> rows)
    {
        string alias = shape.Table.Name.Table is "n" or "N" ? "m" : "n";
        Tuples("INSERT", shape, rows).Append(hasRowAlias ? $" AS {alias}" : "").Append(" ON DUPLICATE KEY UPDATE ");
        IEnumerable<string> columns = shape.Written.Select(cell => cell.Column.Sql);
        return _sql.AppendJoin(
            ',', columns.Select(name => hasRowAlias ? $"{name}={alias}.{name}" : $"{name}=VALUES({name})")).ToString();
    }

    /// <summary>Not INSERT IGNORE, which would also cut the values that do not fit.</summary>
    public string GiveWay(RowShape shape, ReadOnlySpan<RowChange> rows)
    {
        string column = shape.Table.Columns.First(one => !one.IsGenerated).Sql;
        return Tuples("INSERT", shape, rows).Append(" ON DUPLICATE KEY UPDATE ").Append(column).Append('=')
            .Append(column).ToString();
    }

    /// <summary>Counts the old rows. It takes no locks: a server may answer by a scan of the index.</summary>
    public string Count(RowShape shape, ReadOnlySpan<RowChange> rows)
    {
        _sql.Clear().Append("SELECT COUNT(*),0 FROM ").Append(shape.Searched);
        return Where(shape, rows).ToString();
    }

    public string Delete(RowShape shape, ReadOnlySpan<RowChange> rows)
    {
        if (rows.Length is 1)
        {
            _sql.Clear().Append("DELETE FROM ").Append(shape.Table.Sql);
            return Where(shape, rows).ToString();
        }

        // Servers scan even a forced index if it has all columns of the statement, so this names one more.
        string? other = shape.Table.Columns.Except(shape.Compared.Select(cell => cell.Column))
            .FirstOrDefault(column => !column.IsGenerated)?.Sql;
        _sql.Clear().Append("DELETE ").Append(shape.Table.Sql).Append(" FROM ").Append(shape.Searched);
        return Where(shape, rows).Append(other is null ? "" : $" AND ({other} IS NULL OR TRUE)").ToString();
    }

    public string Update(RowShape shape, RowChange row)
    {
        _sql.Clear().Append("UPDATE ").Append(shape.Table.Sql).Append(" SET ");
        foreach (Cell cell in shape.Written)
        {
            _sql.Append(cell.Column.Sql).Append('=');
            Value(cell.Column, row.Values[cell.New], row).Append(',');
        }

        if (shape.Written.IsEmpty)
        {
            _sql.Append(shape.Compared[0].Column.Sql).Append('=').Append(shape.Compared[0].Column.Sql).Append(',');
        }

        _sql.Length--;
        return Where(shape, [row]).ToString();
    }

    /// <summary>Deletes another row that has the value that a change gives to a key.</summary>
    /// <returns>Null if the change does not tell that value.</returns>
    public string? DeleteRival(RowShape shape, UniqueKey key, RowChange row)
    {
        _sql.Clear().Append("DELETE FROM ").Append(shape.Table.Sql).Append(" WHERE ");
        foreach ((TargetColumn? column, int prefix) in key.Parts)
        {
            if (column is null || shape.CellOf(column) is not { New: >= 0 } cell)
            {
                return null;
            }

            (string open, string close) =
                prefix is 0 ? ("", "") : ("LEFT(", string.Create(CultureInfo.InvariantCulture, $",{prefix})"));
            _sql.Append(open).Append(column.Sql).Append(close).Append('=').Append(open);
            Value(column, row.Values[cell.New], row).Append(close).Append(" AND ");
        }

        _sql.Append("NOT (");
        return Match(shape, row).Append(')').ToString();
    }

    private StringBuilder Tuples(string verb, RowShape shape, ReadOnlySpan<RowChange> rows)
    {
        _sql.Clear().Append(verb).Append(shape.Into);
        foreach (RowChange row in rows)
        {
            _sql.Append('(');
            foreach (Cell cell in shape.Written)
            {
                Value(cell.Column, row.Values[cell.New], row).Append(',');
            }

            _sql.Length -= shape.Written.IsEmpty ? 0 : 1;
            _sql.Append("),");
        }

        _sql.Length--;
        return _sql;
    }

    private StringBuilder Where(RowShape shape, ReadOnlySpan<RowChange> rows)
    {
        _sql.Append(" WHERE ");
        if (rows.Length > 1 && shape.Compared is [var only])
        {
            _sql.Append(only.Column.Sql).Append(" IN (");
            foreach (RowChange row in rows)
            {
                Value(only.Column, row.Key[only.Old], row).Append(',');
            }

            _sql.Length--;
            return _sql.Append(')');
        }

        foreach (RowChange row in rows)
        {
            Match(shape, row).Append(" OR ");
        }

        _sql.Length -= " OR ".Length;
        return _sql.Append(shape is { Key: null, HasWholeKey: true } ? " LIMIT 1" : "");
    }

    private StringBuilder Match(RowShape shape, RowChange row)
    {
        foreach ((TargetColumn column, int old, _) in shape.Compared)
        {
            string json = row.Key[old];
            EncodedText? own = EncodedText.Read(json) is { } text && text.IsOf(column.Collation) ? text : null;
            (string before, string after) = column.Form.Family switch
            {
                _ when json is JsonText.Null => ($"{column.Sql}<=>", ""),
                ColumnFamily.Json => ($"CAST({column.Sql} AS BINARY)=CAST(CAST(", " AS JSON) AS BINARY)"),
                ColumnFamily.Point or ColumnFamily.Geometry or ColumnFamily.Other =>
                    ($"CAST({column.Sql} AS BINARY)=", ""),
                _ when own is { MayBeInvalid: true } => ($"CAST({column.Sql} AS BINARY)=", ""),
                _ => ($"{column.Sql}=", ""),
            };
            _sql.Append(before);
            Value(column, json, row).Append(after).Append(" AND ");
            if (shape.Key is null && column.Form.IsText && json is not JsonText.Null)
            {
                // Without a key 'a' and 'A ' are two rows, whatever the collation says. So are two codes of one letter.
                (string open, string close) = own is not null
                    ? ("CAST(", " AS BINARY)")
                    : ("CAST(CONVERT(", " USING utf8mb4) AS BINARY)");
                _sql.Append(open).Append(column.Sql).Append(close).Append('=').Append(open);
                Value(column, json, row).Append(close).Append(" AND ");
            }
        }

        _sql.Length -= " AND ".Length;
        return _sql;
    }

    private StringBuilder Value(TargetColumn column, string json, RowChange row) =>
        SqlLiteral.TryAppend(_sql, column, json)
            ? _sql
            : throw RowErrors.Misfit(row, $"{column.Sql} is {column.Type}, which cannot hold the value exactly");
}

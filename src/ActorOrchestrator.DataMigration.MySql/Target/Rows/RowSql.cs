using System.Globalization;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>The text of statements that change rows.</summary>
/// <param name="sql">Where it goes.</param>
/// <param name="hasRowAlias">Whether the server wants an alias for the new row in the place of VALUES().</param>
internal sealed class RowSql(Payload sql, bool hasRowAlias)
{
    /// <exception cref="RunnerException">AO-TGT-4711.</exception>
    public void Write(RowStatement statement)
    {
        RowShape shape = statement.Group.Shape;
        switch (statement.Form)
        {
            case RowForm.Count:
                sql.Write("SELECT COUNT(*) FROM ").Write(shape.Searched);
                Where(shape, statement.Rows);
                break;
            case RowForm.Update:
                Update(shape, statement.Row);
                break;
            case RowForm.UpdateRange:
                UpdateRange(shape, statement.Rows);
                break;
            case RowForm.Delete:
                Delete(shape, statement.Rows);
                break;
            case RowForm.DeleteRival:
                DeleteRival(shape, statement.Rival!, statement.Row);
                break;
            default:
                BeginList(statement);
                Tuples(shape, statement.Rows);
                EndList(statement);
                break;
        }
    }

    /// <summary>A statement that <see cref="RowStatement.IsList"/>, with parameters for one row.</summary>
    public void WriteTemplate(RowStatement statement)
    {
        BeginList(statement);
        sql.Write('(').Write(string.Join(',', statement.Group.Shape.Written.Select(_ => '?'))).Write(')');
        EndList(statement);
    }

    private void BeginList(RowStatement statement) =>
        sql.Write(statement.Form is RowForm.Replace ? "REPLACE" : "INSERT").Write(statement.Group.Shape.Into);

    private void EndList(RowStatement statement)
    {
        RowShape shape = statement.Group.Shape;
        if (statement.Form is RowForm.GiveWay)
        {
            string column = shape.Table.Columns.First(one => !one.IsGenerated).Sql;
            sql.Write($" ON DUPLICATE KEY UPDATE {column}={column}");
        }
        else if (statement.Form is RowForm.Upsert)
        {
            string alias = shape.Table.Name.Table is "n" or "N" ? "m" : "n";
            IEnumerable<string> columns = shape.Assigned.Select(slot => slot.Column.Sql)
                .Select(name => hasRowAlias ? $"{name}={alias}.{name}" : $"{name}=VALUES({name})");
            sql.Write(hasRowAlias ? $" AS {alias}" : "").Write($" ON DUPLICATE KEY UPDATE {string.Join(',', columns)}");
        }
    }

    private void Tuples(RowShape shape, ReadOnlySpan<BatchRow> rows)
    {
        ReadOnlySpan<Slot> slots = shape.Written.AsSpan();
        for (int row = 0; row < rows.Length; row++)
        {
            RowImage cells = rows[row].New;
            Separate(row, ","u8).Write('(');
            for (int at = 0; at < slots.Length; at++)
            {
                Separate(at, ","u8);
                Value(slots[at].Column, cells[slots[at].New], rows[row]);
            }

            sql.Write(')');
        }
    }

    private void Delete(RowShape shape, ReadOnlySpan<BatchRow> rows)
    {
        if (rows.Length is 1)
        {
            sql.Write("DELETE FROM ").Write(shape.Table.Sql);
            Where(shape, rows);
            return;
        }

        // Servers scan even a forced index if it has all columns of the statement, so this names one more.
        string? other = shape.Table.Columns.Except(shape.Compared.Select(slot => slot.Column))
            .FirstOrDefault(column => !column.IsGenerated)?.Sql;
        sql.Write("DELETE ").Write(shape.Table.Sql).Write(" FROM ").Write(shape.Searched);
        Where(shape, rows);
        sql.Write(other is null ? "" : $" AND ({other} IS NULL OR TRUE)");
    }

    private void Update(RowShape shape, BatchRow row)
    {
        sql.Write("UPDATE ").Write(shape.Table.Sql).Write(" SET ");
        for (int at = 0; at < shape.Written.Length; at++)
        {
            Slot slot = shape.Written[at];
            Separate(at, ","u8).Write(slot.Column.Sql).Write('=');
            Value(slot.Column, row.New[slot.New], row);
        }

        if (shape.Written.IsEmpty)
        {
            sql.Write(shape.Compared[0].Column.Sql).Write('=').Write(shape.Compared[0].Column.Sql);
        }

        Where(shape, [row]);
    }

    private void UpdateRange(RowShape shape, ReadOnlySpan<BatchRow> rows)
    {
        (TargetColumn key, int old, _) = shape.Compared[0];
        (long first, long last) = (rows[0].Old[old].Number, rows[^1].Old[old].Number);
        sql.Write("UPDATE ").Write(shape.Searched).Write(" SET ");
        for (int at = 0; at < shape.Written.Length; at++)
        {
            Slot slot = shape.Written[at];
            Separate(at, ","u8).Write($"{slot.Column.Sql}=ELT({key.Sql}-(").WriteNumber(first).Write(")+1");
            long next = first;
            foreach (BatchRow row in rows)
            {
                for (long id = row.Old[old].Number; unchecked(next++) < id;)
                {
                    sql.Write(",''"u8);
                }

                Cell cell = row.New[slot.New];
                ReadOnlySpan<byte> quote =
                    cell.Kind is CellKind.Integer or CellKind.Unsigned or CellKind.Digits ? "'"u8 : [];
                sql.Write(',').Write(quote);
                Value(slot.Column, cell, row).Write(quote);
            }

            sql.Write(')');
        }

        sql.Write($" WHERE {key.Sql} BETWEEN ").WriteNumber(first).Write(" AND ").WriteNumber(last);
        if (last - first >= rows.Length)
        {
            // With the column itself, the server would look each key up.
            sql.Write($" AND {key.Sql}+0");
            In(shape.Compared[0], rows);
        }
    }

    private void DeleteRival(RowShape shape, UniqueKey key, BatchRow row)
    {
        sql.Write("DELETE FROM ").Write(shape.Table.Sql).Write(" WHERE ");
        foreach ((TargetColumn? column, int prefix) in key.Parts)
        {
            (string open, string close) =
                prefix is 0 ? ("", "") : ("LEFT(", string.Create(CultureInfo.InvariantCulture, $",{prefix})"));

            // LEFT would count the bytes of a text that goes as bytes.
            Cell cell = row.New[shape.SlotOf(column!).New];
            cell = cell.Kind is CellKind.Encoded && CellJson.Decode(cell) is { } text ? Cell.Of(text) : cell;
            sql.Write(open).Write(column!.Sql).Write(close).Write('=').Write(open);
            Value(column, cell, row).Write(close).Write(" AND ");
        }

        sql.Write("NOT (");
        Match(shape, row);
        sql.Write(')');
    }

    private void Where(RowShape shape, ReadOnlySpan<BatchRow> rows)
    {
        sql.Write(" WHERE ");
        if (rows.Length > 1 && shape.Compared is [var only])
        {
            sql.Write(only.Column.Sql);
            In(only, rows);
            return;
        }

        for (int at = 0; at < rows.Length; at++)
        {
            Separate(at, " OR "u8);
            Match(shape, rows[at]);
        }

        sql.Write(shape is { Key: null, HasWholeKey: true } ? " LIMIT 1" : "");
    }

    private void In(Slot key, ReadOnlySpan<BatchRow> rows)
    {
        sql.Write(" IN (");
        for (int at = 0; at < rows.Length; at++)
        {
            Separate(at, ","u8);
            Value(key.Column, rows[at].Old[key.Old], rows[at]);
        }

        sql.Write(')');
    }

    private void Match(RowShape shape, BatchRow row)
    {
        for (int at = 0; at < shape.Compared.Length; at++)
        {
            (TargetColumn column, int old, _) = shape.Compared[at];
            Cell cell = row.Old[old];
            bool isOwn = cell.Kind is CellKind.Encoded && cell.Set == column.Set
                && (column.Form.Family is ColumnFamily.Text || CellJson.Decode(cell) is null);
            (string before, string after) = column.Form.Family switch
            {
                _ when cell.IsNull => ($"{column.Sql}<=>", ""),
                ColumnFamily.Json => ($"CAST({column.Sql} AS BINARY)=CAST(CAST(", " AS JSON) AS BINARY)"),
                ColumnFamily.Point or ColumnFamily.Geometry or ColumnFamily.Other =>
                    ($"CAST({column.Sql} AS BINARY)=", ""),
                _ when isOwn && EncodedText.Read(CellJson.Of(cell)) is { MayBeInvalid: true } =>
                    ($"CAST({column.Sql} AS BINARY)=", ""),
                _ => ($"{column.Sql}=", ""),
            };
            Separate(at, " AND "u8).Write(before);
            Value(column, cell, row).Write(after);
            if (shape.Key is null && column.Form.IsText && !cell.IsNull)
            {
                // Without a key 'a' and 'A ' are two rows, whatever the collation says. So are two codes of one letter.
                (string open, string close) =
                    isOwn ? ("CAST(", " AS BINARY)") : ("CAST(CONVERT(", " USING utf8mb4) AS BINARY)");
                sql.Write(" AND ").Write(open).Write(column.Sql).Write(close).Write('=').Write(open);
                Value(column, cell, row).Write(close);
            }
        }
    }

    private Payload Separate(int at, ReadOnlySpan<byte> separator) => at is 0 ? sql : sql.Write(separator);

    private Payload Value(TargetColumn column, in Cell cell, BatchRow row) => SqlLiteral.TryWrite(sql, column, cell)
        ? sql
        : throw RowErrors.Misfit(row, $"{column.Sql} is {column.Type}, which cannot hold the value exactly");
}

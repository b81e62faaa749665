namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Finds the values that a column takes as they are, in SQL, as a parameter and from a file alike. The server
/// stores such a value exactly, or says that it cannot. <see cref="SqlLiteral"/> converts or refuses all others.
/// </summary>
internal static class PlainValue
{
    /// <param name="column">Of the target.</param>
    /// <param name="cell">Of the source.</param>
    /// <param name="value">NULL, an integer, a double, digits, a text in UTF-8, or bytes.</param>
    public static bool TryGet(TargetColumn column, in Cell cell, out Cell value)
    {
        ColumnForm form = column.Form;
        value = cell;
        switch (cell.Kind)
        {
            case CellKind.Null:
                return true;
            case CellKind.Integer or CellKind.Unsigned:
                return form.Family is ColumnFamily.Integer or ColumnFamily.Decimal or ColumnFamily.Bit;
            case CellKind.Text when form.IsText || form.Family is ColumnFamily.Address:
                return true;
            case CellKind.Text when form.IsTemporal:
                return Decimals(cell.Span) <= Math.Max(0, form.Size);
            case CellKind.Digits:
                return (form.Family is ColumnFamily.Decimal || form.IsReal) && Decimals(cell.Span) <= form.Size;
            default:
                return TryGetRare(column, cell, ref value);
        }
    }

    private static bool TryGetRare(TargetColumn column, in Cell cell, ref Cell value)
    {
        switch (cell.Kind, column.Form.Family)
        {
            // Servers compare a FLOAT as the DOUBLE that it widens to: 1.1 finds no row.
            case (CellKind.Float, ColumnFamily.Float) or (CellKind.Double, ColumnFamily.Double):
                value = Cell.Of(cell.Double);
                return column.Form.Size < 0 && double.IsFinite(cell.Double);
            case (CellKind.Text, ColumnFamily.Year):
                value = cell.As(CellKind.Digits);
                return cell.Length is 4 && !cell.Span.ContainsAnyExceptInRange((byte)'0', (byte)'9');
            case (CellKind.Encoded, _) when column.TakesLatin1AsUtf8 && column.Form.IsText && cell.Set.Name is "latin1":
                value = Cell.Of(cell.Set.Decode(cell.Span));
                return true;
            case (CellKind.Text, ColumnFamily.Json):
                return !JsonLiteral.MayHaveHardNumber(cell.Span);
            case (CellKind.Text or CellKind.Bytes, ColumnFamily.Bytes):
            case (CellKind.Text or CellKind.Bytes, ColumnFamily.PaddedBytes) when cell.Length == column.Form.Size:
            case (CellKind.Bytes, ColumnFamily.Point or ColumnFamily.Geometry):
            case (CellKind.Encoded, ColumnFamily.Text) when cell.Set == column.Set:
                value = cell.As(CellKind.Bytes);
                return true;
            case (CellKind.Encoded, ColumnFamily.Text) when CellJson.Decode(cell) is { } text:
                value = Cell.Of(text);
                return true;
            default:
                return false;
        }
    }

    private static int Decimals(ReadOnlySpan<byte> number) =>
        number.IndexOf((byte)'.') is >= 0 and var point ? number[(point + 1)..].TrimEnd((byte)'0').Length : 0;
}

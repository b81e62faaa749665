using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>Where a table has the columns of Debezium's outbox.</summary>
internal sealed record OutboxColumns(int Id, int AggregateType, int AggregateId, int Type, int Payload)
{
    private static readonly ImmutableArray<string> Names = ["id", "aggregatetype", "aggregateid", "type", "payload"];

    /// <exception cref="FeedException">AO-CAP-8205: it lacks one.</exception>
    public static OutboxColumns Of(ChangeTable table) =>
        Names.Select(table.IndexOf).ToArray() is [>= 0, >= 0, >= 0, >= 0, >= 0] at
            ? new OutboxColumns(at[0], at[1], at[2], at[3], at[4])
            : throw new FeedException(
                "AO-CAP-8205",
                $"{table} is not an outbox: it lacks {string.Join(", ", Names.Where(name => table.IndexOf(name) < 0))}"
                + ". Add the columns, or list only outbox tables in the feed.");

    public static byte[]? BytesAt(ChangeRow row, int column) =>
        row.Cells[column].InCalendar(row.Table.Columns[column].Kind) is { IsNull: false } cell
            ? ValueJson.Plain(cell, row.Table.Columns[column]).ToArray()
            : null;

    /// <summary>Binary ids, such as UUIDs, are hexadecimal.</summary>
    public static string? TextAt(ChangeRow row, int column) => row.Cells[column].Kind is CellKind.Bytes
        ? Convert.ToHexStringLower(row.Cells[column].Span)
        : BytesAt(row, column) is { } text ? Encoding.UTF8.GetString(text) : null;

    /// <summary>As in Debezium, an event without an aggregate has its own id as the key.</summary>
    public byte[]? KeyOf(ChangeRow row) =>
        (TextAt(row, AggregateId) ?? TextAt(row, Id)) is { } key ? Encoding.UTF8.GetBytes(key) : null;
}

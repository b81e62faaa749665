using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.MySql.Tests.Support;

/// <summary>Events in a form that tests compare.</summary>
internal static class EventText
{
    public static IEnumerable<(BinlogValue[] Before, BinlogValue[] After)> Images(
        this IEnumerable<BinlogEvent> events, ColumnHint[]? hints = null)
    {
        foreach (RowReader reader in events.OfType<RowsEvent>().Select(rows => rows.Read(hints)))
        {
            while (reader.MoveNext())
            {
                yield return (reader.Before.ToArray(), reader.After.ToArray());
            }
        }
    }

    /// <summary>A transaction is in brackets, and a row is <c>before>after</c>.</summary>
    public static string Story(this IEnumerable<BinlogEvent> events, ColumnHint[]? hints = null) =>
        string.Join(' ', events.SelectMany(next => next switch
        {
            RowsEvent => Images([next], hints)
                .Select(row => $"{string.Join(',', row.Before)}>{string.Join(',', row.After)}"),
            BeginEvent => ["["],
            CommitEvent end => [end.Outcome == TransactionOutcome.Committed ? "]" : $"{end.Outcome}]"],
            QueryEvent query => [query.Sql.Split(' ')[0]],
            XaEvent xa => [$"{xa.Step}"],
            SavepointEvent point => [(point.IsRollback ? "back:" : "save:") + point.Name],
            IncidentEvent incident => [$"incident:{incident.Number}"],
            _ => [],
        }));
}

using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Warns where a feed would send the rows of a table in another order than its user expects.</summary>
internal static class TableWarnings
{
    public static async Task<IEnumerable<Finding>> FindAsync(
        SqlSession server, FeedSpec spec, TableShape shape, CancellationToken stop)
    {
        List<Finding> found = [];
        ChangeTable table = shape.Table;
        if (spec.HasSnapshot && spec.IsOutboxTable(table.Id) && !shape.IsInInsertOrder
            && await MayHaveRowsAsync(server, table.Id, stop).ConfigureAwait(false))
        {
            found.Add(new Finding(
                "AO-CAP-8116",
                $"The outbox {table} has no ascending AUTO_INCREMENT primary key, so the order of its existing rows is "
                + "unknown. A snapshot sends this backlog in key order, which may reorder the events of an aggregate. "
                + "Unless the keys grow with time, let the previous publisher empty the table first."));
        }

        return found.Select(one => one with { IsWarning = true });
    }

    private static async Task<bool> MayHaveRowsAsync(SqlSession server, QualifiedName table, CancellationToken stop)
    {
        try
        {
            return await server.ScalarAsync($"SELECT 1 FROM {table} LIMIT 1", stop).ConfigureAwait(false) is "1";
        }
        catch (BinlogException unknown) when (SqlSession.IsLocked(unknown) || SqlSession.IsDenied(unknown))
        {
            return true;
        }
    }
}

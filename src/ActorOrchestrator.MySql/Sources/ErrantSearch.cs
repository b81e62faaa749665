using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Finds a transaction that a MariaDB replica has written in its primary's domain, before the place at which
/// a reader comes over to it.</summary>
/// <remarks>MariaDB's GTID sets have only the last transaction of a domain, so they do not show it. But it has taken
/// the next number, which the primary then used too: in the log, the transaction behind it has no higher one. This
/// reads up to one file, so it is done only when a reader changes servers.</remarks>
internal sealed class ErrantSearch(SqlSession session)
{
    /// <param name="from">Where the reader continues on this server.</param>
    /// <param name="readFrom">The id of the server that it has read so far; 0 if that is not known.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>A sentence about errant transactions that are passed over, also those that GTID sets show; null for
    /// none.</returns>
    public async Task<string?> WarningAsync(Resumption.Continues from, long readFrom, CancellationToken stop)
    {
        if (from.Warning is not null || from.Start.Gtids is not MariaDbGtidSet start
            || readFrom is 0 || readFrom == session.Server.Id)
        {
            return from.Warning;
        }

        return await FindAsync(start, stop).ConfigureAwait(false) is { } errant
            ? $"It has errant transactions, such as {errant}, that lie before the checkpoint and are skipped."
            : null;
    }

    private async Task<MariaDbGtid?> FindAsync(MariaDbGtidSet start, CancellationToken stop)
    {
        List<string[]> files = await session.TextsAsync("SHOW BINARY LOGS", stop).ConfigureAwait(false);
        foreach (string file in files.Select(row => row[0]).Reverse())
        {
            BinlogCheckpoint first = await session.Server.AtAsync(session.TextsAsync, new(file, 4), stop)
                .ConfigureAwait(false);
            if (first.Gtids is MariaDbGtidSet before && start.Contains(before))
            {
                return await BeforeAsync(file, start, stop).ConfigureAwait(false)
                    ?? await ScanAsync(first with { Gtids = null }, before, start, stop).ConfigureAwait(false);
            }
        }

        return null;
    }

    /// <summary>A file begins with the last transaction of each writer, so older files need no more than a look.
    /// </summary>
    private async Task<MariaDbGtid?> BeforeAsync(string file, MariaDbGtidSet start, CancellationToken stop)
    {
        List<string[]> head = await session.TextsAsync($"SHOW BINLOG EVENTS IN {Quoted.Text(file)} LIMIT 3", stop)
            .ConfigureAwait(false);
        IEnumerable<MariaDbGtid> written =
            from row in head
            where row[2] is "Gtid_list"
            from text in row[^1].Trim('[', ']').Split(',')
            from gtid in MariaDbGtidSet.Of([text])?.Lasts ?? []
            where gtid.ServerId == session.Server.Id && start.Contains(gtid) && start.LastOf(gtid.Domain) != gtid
            select gtid;
        foreach (MariaDbGtid own in written)
        {
            var behind = (MariaDbGtidSet)start.Add(own);
            if (await ScanAsync(new(null, behind), behind, start, stop, isGlance: true).ConfigureAwait(false) == own)
            {
                return own;
            }
        }

        return null;
    }

    private async Task<MariaDbGtid?> ScanAsync(
        BinlogCheckpoint place, MariaDbGtidSet seen, MariaDbGtidSet end, CancellationToken stop, bool isGlance = false)
    {
        HashSet<uint> open = [.. end.Lasts.Where(last => seen.LastOf(last.Domain) != last).Select(last => last.Domain)];
        try
        {
            BinlogClient client = await LogHistory.ScanAsync(session, place, stop).ConfigureAwait(false);
            await using (client.ConfigureAwait(false))
            {
                while (open.Count > 0 && await client.ReadAsync(stop).ConfigureAwait(false) is { } next)
                {
                    if (next is not BeginEvent { Gtid: MariaDbGtid gtid } || !open.Contains(gtid.Domain))
                    {
                        continue;
                    }

                    if (seen.LastOf(gtid.Domain) is { } last && last.ServerId == session.Server.Id
                        && gtid.ServerId != last.ServerId && gtid.Sequence <= last.Sequence)
                    {
                        return last;
                    }

                    seen = (MariaDbGtidSet)seen.Add(gtid);
                    if (isGlance || gtid == end.LastOf(gtid.Domain))
                    {
                        open.Remove(gtid.Domain);
                    }
                }
            }
        }
        catch (BinlogException refused) when (refused.Kind is BinlogErrorKind.LogPurged or BinlogErrorKind.InvalidStart)
        {
            // What followed it is purged. It may as well be from a time when this server was the primary.
        }

        return null;
    }
}

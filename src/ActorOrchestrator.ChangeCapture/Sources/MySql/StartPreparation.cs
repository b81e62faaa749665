using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Asks a server for what has to be stored with a checkpoint that a user has changed.</summary>
/// <param name="context">The feed.</param>
/// <param name="host">Can be read from the new checkpoint.</param>
internal sealed class StartPreparation(SourceContext context, ChosenHost host)
{
    private SqlSession Server => host.Source.Session;

    private BinlogCheckpoint Place => host.From!.Start;

    private DefinitionTracker Tracker => DefinitionReader.TrackerOf(host.Source, context.Spec.Filter);

    private DefinitionReader Reader => new(Server, context.Spec.Filter);

    /// <summary>Follows the protected columns through as much of the skipped binlog as can be read.</summary>
    public async Task<Cursor> FollowSkippedAsync(Cursor former, Cursor next, CancellationToken stop)
    {
        List<TableStep> steps = [];
        long? unreadAt = context.Revision;
        await IfReadableAsync(former, ReadAsync, stop).ConfigureAwait(false);
        Lineage lineage = SkippedRenames.Follow(context.Spec, next.Lineage!, steps);
        return next with { Lineage = lineage with { UnreadAt = unreadAt } };

        async Task ReadAsync(BinlogCheckpoint from)
        {
            await foreach (LoggedDdl ddl in Reader.StatementsAsync(from, stop).ConfigureAwait(false))
            {
                steps.AddRange(ddl.Head.MovesNothing ? [] : ddl.Steps());
            }

            unreadAt = null;
        }
    }

    /// <summary>Gives a cursor at a new position its definitions.</summary>
    public async Task<Cursor> MoveAsync(Cursor former, Cursor next, CancellationToken stop)
    {
        TableDefinitions? carried = await CarryAsync(former, stop).ConfigureAwait(false);
        var tables = new LogTables(context.Spec, carried ?? next.Definitions, Tracker);
        await new DefinitionKeeper(context, host.Source, tables).OpenAsync(Server, Place, stop).ConfigureAwait(false);
        return next with { Definitions = tables.Definitions };
    }

    /// <summary>Records in a snapshot that its tables join the feed now.</summary>
    public async Task<Cursor> JoinAsync(Cursor cursor, SnapshotJob job, CancellationToken stop)
    {
        // The snapshot may leave out a table that the account cannot read, so it cannot replace its changes.
        if (!job.Tables.Except(job.Except, StringComparer.Ordinal).Select(TableRule.Parse).All(IsReadable))
        {
            return cursor;
        }

        BinlogCheckpoint end = await LogPlaces.EndAsync(Server, new(null, null), stop).ConfigureAwait(false);
        for (int attempt = 0; attempt < 2 * Limits.ViewAttempts; attempt++)
        {
            if (await LogPlaces.IsVisibleAsync(Server, end, stop).ConfigureAwait(false))
            {
                SnapshotJob joined = job with { JoinedAt = $"{end.Position}", JoinedOn = Server.Server.Id };
                return cursor with { Snapshots = cursor.Snapshots.Replace(job, joined) };
            }

            await Task.Delay(TimeSpan.FromMilliseconds(1 << attempt), context.Time, stop).ConfigureAwait(false);
        }

        // A commit hangs, so the snapshot may lack it. Sending the older changes too loses nothing.
        return cursor;
    }

    /// <summary>Follows the binlog as a new feed would, and reports the tables that it could not decode.</summary>
    public async Task<ImmutableArray<Finding>> CheckAsync(CancellationToken stop)
    {
        var tables = new LogTables(context.Spec, null, Tracker);
        var keeper = new DefinitionKeeper(context, host.Source, tables);
        await keeper.OpenAsync(Server, Place, stop).ConfigureAwait(false);
        HashSet<QualifiedName> undecodable = [];
        HashSet<QualifiedName> inexact = [];
        var dialect = LogDialect.Of(Server.Server);
        BinlogClient client = await LogHistory.ScanAsync(Server, Place, stop).ConfigureAwait(false);
        await using (client.ConfigureAwait(false))
        {
            BeginEvent? begin = null;
            while (undecodable.Count < Limits.Notes && await client.ReadAsync(stop).ConfigureAwait(false) is { } next)
            {
                begin = next as BeginEvent ?? begin;
                if (next is QueryEvent query)
                {
                    tables.Follow(dialect.Read(query, begin!.Gtid?.ToString()));
                }
                else if (next is RowsEvent rows && !undecodable.Contains(LogTables.NameOf(rows.Table)))
                {
                    if (tables.Lacks(rows.Table))
                    {
                        await keeper.AskAsync(rows, begin!.Checkpoint, stop).ConfigureAwait(false);
                    }

                    if (tables.IsUndecodable(rows.Table))
                    {
                        undecodable.Add(LogTables.NameOf(rows.Table));
                    }
                    else if (tables.IsInexact(rows.Table))
                    {
                        inexact.Add(LogTables.NameOf(rows.Table));
                    }
                }
            }
        }

        const string Advice = "Choose a start after the table's last DDL, or start with a snapshot instead.";
        List<Finding> found = [];
        if (Gap.In(context.Spec, undecodable, GapKinds.UnloggedChanges) is [_, ..] gaps)
        {
            found.Add(Gap.Stop(context.Spec, gaps, $"{SkippedRows.Undecodable(Gap.Names(gaps))} {Advice}").Finding);
        }

        if (Gap.In(context.Spec, inexact, GapKinds.InexactValues) is [_, ..] values)
        {
            found.Add(LogTables.Inexact(context.Spec, values).Finding);
        }

        return [.. found];
    }

    private bool IsReadable(TableRule rule) => rule.IsNot || host.Source.State.Grants.Has(
        "SELECT", rule.Schema.Glob is null ? rule.Schema.Text : "", rule.IsOneTable ? rule.Table.Text : "");

    /// <returns>Null if the server no longer has the binlog of the former checkpoint.</returns>
    private async Task<TableDefinitions?> CarryAsync(Cursor former, CancellationToken stop)
    {
        TableDefinitions? carried = null;
        if (former is { Position: not null, Definitions: { } known })
        {
            await IfReadableAsync(
                former,
                async from => carried = await Reader.MoveAsync(known, from, Place, Tracker, stop).ConfigureAwait(false),
                stop).ConfigureAwait(false);
        }

        return carried;
    }

    private async Task IfReadableAsync(Cursor former, Func<BinlogCheckpoint, Task> read, CancellationToken stop)
    {
        try
        {
            var place = BinlogCheckpoint.Parse(former.Position!);
            Resumption resumption = await new LogHistory(host.Source)
                .ResumeAsync(place, former.Server, LogProof.Parse(former.Proof), stop)
                .ConfigureAwait(false);
            if (resumption is Resumption.Continues from)
            {
                await read(from.Start).ConfigureAwait(false);
            }
        }
        catch (BinlogException failure) when (SourceFailures.Of(failure, Server.Options).IsFinal)
        {
            // A binlog that is purged or damaged there is a usual reason to choose another position.
        }
    }
}

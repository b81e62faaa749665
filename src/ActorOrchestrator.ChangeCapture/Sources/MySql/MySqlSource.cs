using System.Globalization;
using System.Runtime.CompilerServices;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>MySQL or MariaDB, on whichever of its hosts can serve the feed.</summary>
internal sealed class MySqlSource : IChangeSource
{
    private readonly SourceContext _context;
    private readonly ImmutableArray<BinlogOptions> _hosts;
    private readonly SourceNeeds _needs;
    private readonly HostChoice _choice;

    public MySqlSource(SourceContext context, MySqlSpec spec)
    {
        (_context, _needs) = (context, ServerCheck.NeedsOf(context.Spec));
        uint serverId = spec.ServerId is 0 || context.IsVisitor ? context.ServerId : spec.ServerId;
        _hosts = [.. spec.Hosts.Select(address => OptionsOf(spec, address, serverId, context.Time))];
        _choice = new HostChoice(_hosts, _needs);
    }

    /// <summary>Reads tables from the first host, which needs no binlog.</summary>
    public static async Task<ChangeTable[]> ReadColumnsAsync(
        MySqlSpec spec, TableFilter filter, TimeProvider time, CancellationToken stop)
    {
        BinlogOptions host = OptionsOf(spec, spec.Hosts[0], serverId: 1, time);
        try
        {
            using SqlSession server = await SqlSession.OpenAsync(host, stop).ConfigureAwait(false);
            return await new DefinitionReader(server, filter).ReadColumnsAsync(stop).ConfigureAwait(false);
        }
        catch (BinlogException failure)
        {
            throw SourceFailures.Of(failure, host);
        }
    }

    /// <summary>Every host, since each may have to take over; but one that works is enough.</summary>
    public async Task<ImmutableArray<Finding>> CheckAsync(CancellationToken stop)
    {
        List<Finding> found = [];
        List<FeedException> silent = [];
        bool anyServes = false;
        List<SourceMonitor> sources = [];
        try
        {
            foreach (BinlogOptions host in _hosts)
            {
                try
                {
                    sources.Add(await SourceMonitor.OpenAsync(host, _needs, stop).ConfigureAwait(false));
                    await sources[^1].CheckTablesAsync(stop).ConfigureAwait(false);
                    anyServes |= !sources[^1].Findings.Any(one => ServerCheck.Refuses(one) || ServerCheck.Filters(one));
                }
                catch (BinlogException failure)
                {
                    silent.Add(SourceFailures.Of(failure, host));
                }
            }

            if (silent.Count == _hosts.Length)
            {
                throw SourceFailures.OfAll(silent);
            }

            foreach (SourceMonitor source in sources)
            {
                bool isSpare = anyServes || silent is not [];
                found.AddRange(await ExplainAsync(source, ServerCheck.RunAsync(source, _context.Spec, isSpare, stop))
                    .ConfigureAwait(false));
            }
        }
        finally
        {
            foreach (SourceMonitor source in sources)
            {
                await source.DisposeAsync().ConfigureAwait(false);
            }
        }

        // A host that is down may be back for a failover, but one that is refused would be refused then too.
        IEnumerable<Finding> unusable = silent.Select(one => one.Finding);
        return [.. found.Distinct(), .. unusable.Select(one => one with { IsWarning = !one.IsTlsRefusal })];
    }

    /// <summary>From the first host that answers, even if it is not set up for a feed yet.</summary>
    public async Task<ImmutableArray<QualifiedName>> TablesAsync(CancellationToken stop)
    {
        List<FeedException> silent = [];
        foreach (BinlogOptions host in _hosts)
        {
            try
            {
                using SqlSession server = await SqlSession.OpenAsync(host, stop).ConfigureAwait(false);
                return [.. (await server.TablesAsync(_ => true, stop).ConfigureAwait(false)).Select(one => one.Name)];
            }
            catch (BinlogException failure)
            {
                silent.Add(SourceFailures.Of(failure, host));
            }
        }

        throw SourceFailures.OfAll(silent);
    }

    public async Task<ResolvedStart> ResolveAsync(StartPosition start, CancellationToken stop)
    {
        ResolvedStart resolved = await _choice.ResolveAsync(start, stop).ConfigureAwait(false);
        if (start.Offset is null or { Event: null, Row: null })
        {
            return resolved;
        }

        return await AtAsync(
            new Cursor { Position = resolved.Position, Server = resolved.Server },
            host => new SentTransaction(host.Source.Session, _context.Spec.Filter, start.Offset)
                .SkipAsync(resolved, host.From!.Start, stop),
            stop).ConfigureAwait(false);
    }

    /// <summary>Lends a connection to a host that can serve the feed.</summary>
    public Task<T> LookUpAsync<T>(Func<TableLookup, Task<T>> use, CancellationToken stop) => AtAsync(
        new Cursor(),
        async host =>
        {
            SqlSession server = host.Source.Session;
            List<(QualifiedName Name, bool)> tables =
                await server.TablesAsync(_context.Spec.Filter.Passes, stop).ConfigureAwait(false);
            return await use(new TableLookup(server, [.. tables.Select(one => one.Name)])).ConfigureAwait(false);
        },
        stop);

    public Task<ImmutableArray<Finding>> CheckAsync(ResolvedStart start, CancellationToken stop) => AtAsync(
        new Cursor { Position = start.Position, Server = start.Server },
        host => new StartPreparation(_context, host).CheckAsync(stop), stop);

    public Task<SchemaBacklog> ReadSchemaAsync(Cursor cursor, CancellationToken stop) => AtAsync(
        cursor,
        host => new DefinitionReader(host.Source.Session, _context.Spec.Filter).ReadSchemaAsync(host.From!.Start, stop),
        stop);

    public async Task<Cursor> PrepareAsync(Cursor former, Cursor next, bool hasNewPosition, CancellationToken stop)
    {
        Task<Cursor> OnHostAsync(Func<StartPreparation, Task<Cursor>> step) =>
            AtAsync(next, host => step(new StartPreparation(_context, host)), stop);

        if (next.Lineage is { HasGap: true } && former.Position is { } left
            && !left.Equals(next.Position, StringComparison.Ordinal))
        {
            next = await OnHostAsync(start => start.FollowSkippedAsync(former, next, stop)).ConfigureAwait(false);
        }

        if (hasNewPosition)
        {
            return await OnHostAsync(start => start.MoveAsync(former, next, stop)).ConfigureAwait(false);
        }

        // A snapshot does not replace the events that an outbox has deleted.
        SnapshotJob? joining = next.Snapshots.Skip(former.Snapshots.Length).FirstOrDefault(job => !job.Except.IsEmpty);
        return joining is null || next.Position is null || _context.Spec.HasOutbox
            ? next
            : await OnHostAsync(start => start.JoinAsync(next, joining, stop)).ConfigureAwait(false);
    }

    public async Task<Cursor> BeginAsync(Cursor cursor, CancellationToken stop)
    {
        SourceMonitor source = (await _choice.ChooseAsync(cursor, stop).ConfigureAwait(false)).Source;
        await using (source.ConfigureAwait(false))
        {
            return await ExplainAsync(source, BeginAsync(source.Session, cursor, stop)).ConfigureAwait(false);
        }
    }

    public async IAsyncEnumerable<Piece> ReadAsync(Cursor cursor, [EnumeratorCancellation] CancellationToken stop)
    {
        while (true)
        {
            OutboxBacklog? backlog = null;
            await foreach (Piece piece in FollowAsync(cursor, stop).ConfigureAwait(false))
            {
                yield return backlog?.Take(piece) ?? piece;
                if (backlog is { IsSent: true })
                {
                    cursor = backlog.Cursor;
                    break;
                }

                if (backlog is null && piece.After is { } after && OutboxBacklog.IsDue(_context.Spec, after))
                {
                    backlog = new OutboxBacklog(_context.Spec, after);
                }
            }
        }
    }

    private async IAsyncEnumerable<Piece> FollowAsync(Cursor cursor, [EnumeratorCancellation] CancellationToken stop)
    {
        for (BinlogOptions? former = null; ;)
        {
            ChosenHost host = await _choice.ChooseAsync(cursor, stop).ConfigureAwait(false);
            if (ReferenceEquals(host.Source.Session.Options, former))
            {
                _choice.SwitchFailed();
            }

            former = host.Source.Session.Options;
            await using (host.Source.ConfigureAwait(false))
            {
                LogFollower follower = await ExplainAsync(
                    host.Source, LogFollower.OpenAsync(_context, host, _choice, cursor, stop)).ConfigureAwait(false);
                await using (follower.ConfigureAwait(false))
                {
                    // A checkpoint without a proof gets one, whether or not anything is written.
                    for (Piece? piece = follower.Start(host.Source.State.Tables.Keys); piece is not null;)
                    {
                        cursor = piece.After ?? cursor;
                        yield return piece;
                        piece = await follower.NextAsync(stop).ConfigureAwait(false);
                    }
                }
            }
        }
    }

    /// <summary>It starts where queries see everything before: what lies between would be in neither a snapshot nor
    /// the log.</summary>
    private async Task<Cursor> BeginAsync(SqlSession session, Cursor cursor, CancellationToken stop)
    {
        // Without GTIDs, each chunk makes sure of that.
        bool hasGtids = session.Server.HasGtids;
        BinlogCheckpoint end = hasGtids
            ? await session.VisibleAsync(stop).ConfigureAwait(false)
            : await session.Server.EndAsync(session.TextsAsync, stop).ConfigureAwait(false);
        if (hasGtids && end.Position is { } position)
        {
            end = await LogHistory.PlaceAsync(session, position, stop).ConfigureAwait(false);
        }

        if (hasGtids && end.Gtids is null)
        {
            throw new BinlogException(BinlogErrorKind.InvalidStart, $"The server reports no GTIDs for {end}.");
        }

        LogProof proof = await LogHistory.ProveAsync(session, end.Position, stop).ConfigureAwait(false);
        string now = await session.ScalarAsync("SELECT FLOOR(UNIX_TIMESTAMP(NOW(3)) * 1000)", stop)
            .ConfigureAwait(false);
        long ts = Timestamps.Of(long.Parse(now, CultureInfo.InvariantCulture));

        // They are stored with the first position: after a crash, a DDL may have taken them away.
        FoundDefinitions found = await new DefinitionReader(session, _context.Spec.Filter)
            .CompleteAsync(cursor.Definitions ?? TableDefinitions.Empty, end, null, stop).ConfigureAwait(false);
        return cursor with
        {
            Definitions = found.Known,
            Position = $"{end}",
            Server = session.Server.Id,
            Proof = proof.Text,
            Ts = Math.Max(cursor.Ts + 1, ts),
        };
    }

    private async Task<T> AtAsync<T>(Cursor cursor, Func<ChosenHost, Task<T>> work, CancellationToken stop)
    {
        ChosenHost host = await _choice.ChooseAsync(cursor, stop).ConfigureAwait(false);
        await using (host.Source.ConfigureAwait(false))
        {
            return await ExplainAsync(host.Source, work(host)).ConfigureAwait(false);
        }
    }

    private static async Task<T> ExplainAsync<T>(SourceMonitor source, Task<T> work)
    {
        try
        {
            return await work.ConfigureAwait(false);
        }
        catch (BinlogException failure)
        {
            throw SourceFailures.Of(failure, source.Session.Options);
        }
    }

    private static BinlogOptions OptionsOf(
        MySqlSpec spec, (string Host, int Port) address, uint serverId, TimeProvider time) => new()
        {
            Host = address.Host,
            Port = address.Port,
            User = spec.User,
            Password = spec.Password,
            Tls = spec.Tls,
            TlsAdvice = spec.TlsAdvice,
            AllowPublicKeyRetrieval = spec.AllowsPublicKeyRetrieval,
            ServerPublicKeyPem = spec.ServerPublicKeyPem,
            ServerId = serverId,
            ConnectTimeout = Limits.Connect,

            // The feed reconnects, so that it asks its session and tries its other hosts.
            ReconnectsMax = 0,
            AllowStatements = true,
            Clock = time,
        };
}

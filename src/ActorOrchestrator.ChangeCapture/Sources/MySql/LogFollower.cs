using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Settling;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Follows the log of one server, and reads a chunk from it whenever one is due.</summary>
internal sealed class LogFollower : ILogScope, IAsyncDisposable
{
    private readonly SourceContext _context;
    private readonly SqlSession _server;
    private readonly SettledLog _log;
    private readonly LogWindow _window;
    private readonly ChunkReader _chunks;
    private readonly HostWatch _watch;
    private readonly SnapshotWait _wait;
    private readonly Resumption.Continues _from;
    private readonly DefinitionKeeper _definitions;
    private KeylessScan? _keyless;
    private long? _refusedAt;
    private bool _shouldReconnect;
    private bool _isInTransaction;

    /// <param name="context">The feed.</param>
    /// <param name="host">Where it continues.</param>
    /// <param name="server">For chunks. It is closed when no snapshot needs it any more.</param>
    /// <param name="choice">Knows the other hosts.</param>
    /// <param name="cursor">Where to start.</param>
    private LogFollower(SourceContext context, ChosenHost host, SqlSession server, HostChoice choice, Cursor cursor)
    {
        (_context, _server, _from) = (context, server, host.From!);
        _window = new LogWindow(
            context.Spec, cursor, _from.Start, LogDialect.Of(host.Source.Server),
            DefinitionReader.TrackerOf(host.Source, context.Spec.Filter));
        _definitions = new DefinitionKeeper(context, host.Source, _window.Tables);
        _chunks = new ChunkReader(context, server, _window.Tables) { SeenTables = () => host.Source.State.Tables.Keys };
        _log = new SettledLog(this, host.Source, _from);
        _watch = new HostWatch(context, host.Source, choice);
        _wait = new SnapshotWait(context);
    }

    public TimeProvider Time => _context.Time;

    public TimeSpan StepWait => Limits.StatusInterval / 2;

    private Finding? Hindrance => _log.Hindrance is not "" and var prepared
        ? new Finding("AO-CAP-8109", prepared)
        : _watch.Hindrance ?? _chunks.Hindrance;

    public static async Task<LogFollower> OpenAsync(
        SourceContext context, ChosenHost host, HostChoice choice, Cursor cursor, CancellationToken stop)
    {
        cursor = await RuleReview.RunAsync(host.Source.Session, context.Spec, cursor, host.From!.Start, stop)
            .ConfigureAwait(false);
        SqlSession server = await SqlSession.OpenAsync(host.Source.Session.Options, stop).ConfigureAwait(false);
        var follower = new LogFollower(context, host, server, choice, cursor);
        try
        {
            if (server.Server.Id != host.Source.Server.Id)
            {
                throw AnotherServer();
            }

            context.SnapshotWaits(null);
            follower._watch.Report();
            await RequireNoErrantAsync(context.Spec, host, server, cursor, stop).ConfigureAwait(false);
            await follower._definitions.OpenAsync(server, host.From!.Start, stop).ConfigureAwait(false);
            follower._window.KeepDefinitions();
            await follower._log.ConnectAsync(stop).ConfigureAwait(false);
            return follower;
        }
        catch
        {
            await follower.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>The first piece, whose cursor has its proof.</summary>
    /// <param name="tables">Those of the feed that the server has.</param>
    public Piece Start(IEnumerable<QualifiedName> tables) =>
        _window.Start(tables, Time.GetUtcNow()) with { After = Proved(_window.Cursor), Hindrance = Hindrance };

    /// <returns>Null if the feed should choose its host again.</returns>
    public async ValueTask<Piece?> NextAsync(CancellationToken stop)
    {
        try
        {
            bool isIdle = _log.IsIdle && !_log.ExpectsMore;
            await _watch.PollAsync(Proved(_window.Cursor), isIdle, stop).ConfigureAwait(false);
            if (_shouldReconnect || (_watch.WantsAnotherHost && !_isInTransaction && _keyless is null))
            {
                return null;
            }

            // A part of a transaction does not move the position, but a server that lacks it has another history.
            Piece piece = await StepAsync(stop).ConfigureAwait(false);
            bool isSnapshotSending = piece.ChunkOf is not null || OutboxBacklog.IsDue(_context.Spec, _window.Cursor);
            _wait.Observe(isSnapshotSending ? null : _window.Chunks.First);
            Cursor? after = piece.After ?? (piece.Changes.Count > 0 ? _window.Cursor : null);
            return piece with { After = after is null ? null : Proved(after), Hindrance = Hindrance };
        }
        catch (BinlogException failure)
        {
            throw SourceFailures.Of(failure, _server.Options);
        }
    }

    public bool Wants(TableMap table) => _window.Tables.Wants(table);

    public async Task<BinlogClient> OpenAsync(BinlogCheckpoint start, CancellationToken stop)
    {
        // A capture that has lost its feed must not cut off its successor, which has the same server id.
        BinlogClient client = _context.MayAct()
            ? await BinlogClient.ConnectAsync(_server.Options, start, stop).ConfigureAwait(false)
            : throw new FeedException("AO-CAP-8104", "This capture has lost its session.", isFinal: false);
        if (client.Server.ServerId != _server.Server.Id)
        {
            await client.DisposeAsync().ConfigureAwait(false);
            throw AnotherServer();
        }

        return client;
    }

    public Exception Refused(BinlogEvent at, string problem) =>
        new FeedException("AO-CAP-8108", $"The transaction at {at.Position} {problem}. {SourceAdvice.StartOver}");

    public async ValueTask DisposeAsync()
    {
        _chunks.Dispose();
        if (_keyless is not null)
        {
            await _keyless.DisposeAsync().ConfigureAwait(false);
        }

        await _watch.DisposeAsync().ConfigureAwait(false);
        await _log.DisposeAsync().ConfigureAwait(false);
    }

    public static BinlogException AnotherServer() =>
        new(BinlogErrorKind.ServerChanged, "Another server answers at this address now.");

    /// <summary>The feed tries again, because a host without these transactions may return.</summary>
    private static async Task RequireNoErrantAsync(
        FeedSpec spec, ChosenHost host, SqlSession server, Cursor cursor, CancellationToken stop)
    {
        Gap[] gaps = Gap.In(spec, host.Source.State.Tables.Keys, GapKinds.UnloggedChanges);
        if (gaps is not []
            && await new ErrantSearch(server).WarningAsync(host.From!, cursor.Server, stop).ConfigureAwait(false)
                is { } errant)
        {
            Gap[] schemas = [.. gaps.Select(gap => gap with { Table = gap.Table with { Table = "" } }).Distinct()];
            string problem = ServerCheck.At(host.Source, Gap.Code, errant).Reason;
            throw Gap.Stop(
                spec, schemas,
                $"{problem} They may have changed the feed's tables. Bring back the former host, or "
                + SourceAdvice.CopyAgain,
                isFinal: false);
        }
    }

    private Cursor Proved(Cursor cursor) => cursor with { Proof = _log.Proof.Text };

    /// <summary>What a chunk has to see; this server never gets the errant transactions of another.</summary>
    private BinlogCheckpoint OfThisServer(BinlogCheckpoint place) =>
        place with { Gtids = place.Gtids?.Only(origin => !_from.Foreign.Contains(origin)) };

    private async Task ReadChunkAsync(CancellationToken stop)
    {
        BinlogCheckpoint received = OfThisServer(_log.Received ?? _from.Start);
        Chunk? chunk =
            await _chunks.ReadAsync(_window.Chunks.Behind(_window.Cursor), received, stop).ConfigureAwait(false);
        _refusedAt = chunk is null ? Time.GetTimestamp() : null;
        if (chunk is not null)
        {
            _window.Chunks.Add(chunk);
        }
    }

    private async Task BeginKeylessAsync(Chunk due, CancellationToken stop)
    {
        _keyless = await _chunks.BeginKeylessAsync(due, OfThisServer(_window.Read), stop).ConfigureAwait(false);
        if (_keyless is null)
        {
            _window.Chunks.Drop();
            _refusedAt = Time.GetTimestamp();
        }
    }

    private async Task<Piece> ContinueKeylessAsync(KeylessScan scan)
    {
        Piece piece = _window.Send(await scan.NextAsync().ConfigureAwait(false), Time.GetUtcNow());
        if (scan.IsDone)
        {
            _window.Chunks.RemoveFirst();
            (_keyless, _shouldReconnect) = (null, scan.WasLong);
            await scan.DisposeAsync().ConfigureAwait(false);
        }

        return piece;
    }

    private async ValueTask<Piece?> TakeAsync(BinlogEvent next, CancellationToken stop)
    {
        _isInTransaction = next is BeginEvent || (_isInTransaction && next is not CommitEvent);
        if (next is QueryEvent query)
        {
            await _watch.CheckAsync(query, stop).ConfigureAwait(false);
            Piece? piece = _window.Take(query);
            await _definitions.VerifyAsync(stop).ConfigureAwait(false);
            return piece;
        }

        if (next is RowsEvent changed)
        {
            await _watch.CheckAsync(changed, stop).ConfigureAwait(false);
        }

        if (next is RowsEvent rows && _window.Sends(rows) && _definitions.MustAsk(rows))
        {
            await _definitions.AskAsync(rows, _window.Read, stop).ConfigureAwait(false);
            _window.KeepDefinitions();

            // If the rows cannot be decoded, only chunks that are read from now on can replace them.
            _window.Chunks.Drop();
        }

        return _window.Take(next);
    }

    private async ValueTask<Piece> StepAsync(CancellationToken stop)
    {
        while (_keyless is null)
        {
            if (_window.WantsChunk && !(_refusedAt is { } at && Time.GetElapsedTime(at) < Limits.ChunkRetry))
            {
                await ReadChunkAsync(stop).ConfigureAwait(false);
            }
            else if (_window.Cursor.Snapshots.IsEmpty)
            {
                _chunks.Dispose();
            }

            if (_window.Due is { Keyless: not null } keyless)
            {
                await BeginKeylessAsync(keyless, stop).ConfigureAwait(false);
                continue;
            }

            if (_window.Due is not null)
            {
                return _window.TakeChunk(Time.GetUtcNow())!;
            }

            BinlogEvent? next = await _log.StepAsync(stop).ConfigureAwait(false);
            if (next is not null && await TakeAsync(next, stop).ConfigureAwait(false) is { } piece)
            {
                return piece;
            }

            if (_log.IsIdle && !_log.ExpectsMore && _definitions.IsReviewDue)
            {
                await _definitions.ReviewAsync(_window.Read, stop).ConfigureAwait(false);
                return new Piece([], _window.KeepDefinitions(), null);
            }

            if (_log.IsIdle)
            {
                return new Piece([], null, null);
            }
        }

        return await ContinueKeylessAsync(_keyless).ConfigureAwait(false);
    }
}

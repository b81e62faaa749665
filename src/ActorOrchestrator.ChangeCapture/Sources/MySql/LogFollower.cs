using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Settling;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Follows the log of one server, and reads a chunk from it whenever one is due.</summary>
internal sealed class LogFollower : ILogScope, IAsyncDisposable
{
    private readonly SourceContext _context;
    private readonly SqlSession _server;
    private readonly SettledLog _log;
    private readonly LogWindow _window;
    private readonly ChunkReader _chunks;
    private readonly BinlogCheckpoint _start;
    private long? _refusedAt;

    /// <param name="context">The feed.</param>
    /// <param name="server">It is closed when no snapshot needs it any more.</param>
    /// <param name="cursor">Where to start.</param>
    public LogFollower(SourceContext context, SqlSession server, Cursor cursor)
    {
        var stored = BinlogCheckpoint.Parse(cursor.Position!);
        (_context, _server) = (context, server);

        // File and offset mean nothing on another server.
        _start = cursor.Server == server.ServerId ? stored : stored with { Position = null };
        _window = new LogWindow(context.Spec, cursor, _start, server.IsMariaDb ? "mariadb" : "mysql", server.ServerId);
        _chunks = new ChunkReader(context, server);
        _log = new SettledLog(this, _start);
    }

    public TimeProvider Time => _context.Time;

    public TimeSpan StepWait => Limits.StatusInterval / 2;

    private Finding? Hindrance =>
        _log.Hindrance is not "" and var prepared ? new Finding("AO-CAP-8109", prepared) : _chunks.Hindrance;

    public Task ConnectAsync(CancellationToken stop) => _log.ConnectAsync(stop);

    public async ValueTask<Piece> NextAsync(CancellationToken stop)
    {
        try
        {
            Piece piece = await StepAsync(stop).ConfigureAwait(false);
            return Hindrance is { } hindrance ? piece with { Hindrance = hindrance } : piece;
        }
        catch (BinlogException failure)
        {
            throw SourceFailures.Of(failure, _server.Options);
        }
    }

    public bool Wants(TableMap table) => _window.Wants(table);

    public async Task<BinlogClient> OpenAsync(BinlogCheckpoint start, CancellationToken stop)
    {
        // A capture that has lost its feed must not cut off its successor, which has the same server id.
        BinlogClient client = _context.MayAct()
            ? await BinlogClient.ConnectAsync(_server.Options, start, stop).ConfigureAwait(false)
            : throw new FeedException("AO-CAP-8104", "This capture has lost its session.", isFinal: false);
        if (client.Server.ServerId != _server.ServerId)
        {
            await client.DisposeAsync().ConfigureAwait(false);
            throw new BinlogException(BinlogErrorKind.ServerChanged, "Another server answers at this address now.");
        }

        return client;
    }

    public Exception Refused(BinlogEvent at, string problem) =>
        new FeedException("AO-CAP-8108", $"The transaction at {at.Position} {problem}. {SourceAdvice.StartOver}");

    public async ValueTask DisposeAsync()
    {
        _server.Dispose();
        await _log.DisposeAsync().ConfigureAwait(false);
    }

    private async ValueTask<Piece> StepAsync(CancellationToken stop)
    {
        while (true)
        {
            if (_window.WantsChunk && !(_refusedAt is { } at && Time.GetElapsedTime(at) < Limits.ChunkRetry))
            {
                _window.Chunk =
                    await _chunks.ReadAsync(_window.Cursor, _log.Received ?? _start, stop).ConfigureAwait(false);
                _refusedAt = _window.Chunk is null ? Time.GetTimestamp() : null;
            }
            else if (_window.Cursor.Snapshots.IsEmpty)
            {
                _server.Dispose();
            }

            if (_window.Chunk is not null && _window.TakeChunk(Time.GetUtcNow()) is { } chunk)
            {
                return chunk;
            }

            if (await _log.StepAsync(stop).ConfigureAwait(false) is { } next && _window.Take(next) is { } piece)
            {
                return piece;
            }

            if (_log.IsIdle)
            {
                return new Piece([], null, null);
            }
        }
    }
}

using System.Runtime.CompilerServices;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Decoding;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.MySql;

/// <summary>Reads the binary log of MySQL or MariaDB as a replica, and reconnects without a gap or a duplicate.
/// </summary>
/// <remarks>One read at a time. The client reads only when asked, so a slow caller costs no memory.</remarks>
public sealed class BinlogClient : IAsyncDisposable
{
    private readonly BinlogOptions _options;
    private readonly ReplayFilter _replay = new();
    private readonly CancellationTokenSource _lifetime = new();
    private DumpConnection _connection;
    private Task<BinlogEvent?>? _pending;
    private int _isReading;
    private int _isDisposed;

    private BinlogClient(BinlogOptions options, DumpConnection connection) =>
        (_options, _connection, Checkpoint) = (options, connection, connection.Checkpoint);

    /// <summary>The server of the latest connection.</summary>
    public ServerInfo Server => _connection.Server.Info;

    /// <summary>The position after the last whole transaction that the caller has received.</summary>
    public BinlogCheckpoint Checkpoint { get; private set; }

    internal long FileCreatedAt => _connection.FileCreatedAt;

    /// <summary>Logs in, checks the server's settings, and asks for the log. It makes one attempt.</summary>
    /// <param name="options">Which server, and how.</param>
    /// <param name="start">Where to start; null is the present end of the log, by GTID if the server has them.</param>
    /// <param name="cancellationToken">Stops connecting.</param>
    /// <exception cref="BinlogException">The options, the login, the settings or the start are refused.</exception>
    public static async Task<BinlogClient> ConnectAsync(
        BinlogOptions options, BinlogCheckpoint? start = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        options = options with { Tls = options.Tls is { } tls ? tls with { } : null };
        if (options.Validate() is [_, ..] errors)
        {
            throw new BinlogException(BinlogErrorKind.InvalidOptions, string.Join(' ', errors));
        }

        return new(
            options, await DumpConnection.OpenAsync(options, start, null, cancellationToken).ConfigureAwait(false));
    }

    /// <summary>Waits for the next event.</summary>
    /// <param name="cancellationToken">Ends the wait. Nothing is lost: the next call continues it.</param>
    /// <returns>Null at the end of the log if <see cref="BinlogOptions.StopAtEnd"/> is set.</returns>
    /// <exception cref="BinlogException">Reading cannot continue; later calls throw the same error.</exception>
    /// <exception cref="InvalidOperationException">Another read is in progress, or the client is disposed.</exception>
    public async ValueTask<BinlogEvent?> ReadAsync(CancellationToken cancellationToken = default)
    {
        ObjectDisposedException.ThrowIf(_isDisposed != 0, this);
        cancellationToken.ThrowIfCancellationRequested();
        if (Interlocked.Exchange(ref _isReading, 1) != 0)
        {
            throw new InvalidOperationException("Another read is in progress. Await it first.");
        }

        try
        {
            // A failed read stays here, so that no later call can step over the event that caused it.
            _pending ??= NextAsync(_lifetime.Token);
            BinlogEvent? next = await _pending.WaitAsync(cancellationToken).ConfigureAwait(false);
            _pending = null;
            Checkpoint = next switch
            {
                BeginEvent begin => begin.Checkpoint,
                CommitEvent or RotateEvent or HeartbeatEvent or null => _connection.Checkpoint,
                _ => Checkpoint,
            };
            return next;
        }
        finally
        {
            Volatile.Write(ref _isReading, 0);
        }
    }

    /// <summary>Yields what <see cref="ReadAsync"/> returns, with the same errors.</summary>
    public async IAsyncEnumerable<BinlogEvent> ReadAllAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        while (await ReadAsync(cancellationToken).ConfigureAwait(false) is { } next)
        {
            yield return next;
        }
    }

    /// <summary>Closes the connection. A read that is waiting is cancelled.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 0)
        {
            await _lifetime.CancelAsync().ConfigureAwait(false);
            await (_pending ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _connection.Dispose();
            _lifetime.Dispose();
        }
    }

    private async Task<BinlogEvent?> NextAsync(CancellationToken cancellation)
    {
        for (int attempt = 0; ; attempt++)
        {
            try
            {
                if (attempt > 0)
                {
                    await ReconnectAsync(attempt, cancellation).ConfigureAwait(false);
                }

                BinlogEvent? next;
                do
                {
                    next = await _connection.ReadAsync(cancellation).ConfigureAwait(false);
                }
                while (!_replay.IsNew(next));
                return next;
            }
            catch (BinlogException error)
            {
                _connection.Dispose();
                if (error.Kind != BinlogErrorKind.ConnectionLost || attempt >= _options.ReconnectsMax)
                {
                    throw;
                }

                _options.Logger?.Reconnecting(error.Code, _options.Host, _options.Port, attempt + 1, error.Detail);
            }
        }
    }

    private async Task ReconnectAsync(int attempt, CancellationToken cancellation)
    {
        long ticks =
            Math.Min(_options.ReconnectDelay.Ticks << Math.Min(attempt - 1, 30), Limits.ReconnectDelayMax.Ticks);
        await Task.Delay(new TimeSpan(ticks), BinlogDefaults.ClockOf(_options), cancellation).ConfigureAwait(false);
        _connection = await DumpConnection.OpenAsync(_options, _connection.Checkpoint, _connection.Server, cancellation)
            .ConfigureAwait(false);
        _replay.Restart();
    }
}

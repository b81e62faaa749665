using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.MySql.Settling;

/// <summary>The events of a log without the rows that were rolled back.</summary>
/// <remarks>Events wait in memory until their outcome is known. If they are too many, it forgets them, reads on to the
/// outcome, and then reads them again. Rows of an XA transaction come where it was prepared: it has kept their locks,
/// so nothing between there and its commit has touched them.</remarks>
internal sealed class SettledLog(ILogScope scope, SourceMonitor source, Resumption.Continues from) : IAsyncDisposable
{
    private const int EventOverheadBytes = 200;

    private readonly Outcomes _outcomes = new(scope);
    private readonly ProofTracker _proofs = new(() => source.State, scope.Wants, from.Proof);
    private readonly DumpWatch _watch = new(source);
    private readonly Queue<BinlogEvent> _held = new();
    private readonly long _openedAt = scope.Time.GetTimestamp();
    private (BinlogCheckpoint Place, long Number) _reentry = (from.Start, 0);
    private CancellationTokenSource _closing = new();
    private BinlogClient? _client;
    private Task<BinlogEvent?>? _pending;
    private long _heldBytes;
    private long _received;
    private long _released;
    private bool _isScouting;

    public string Hindrance => _outcomes.Awaited is { } xid
        ? $"The prepared XA transaction {xid} has to be committed or rolled back on the source first."
        : "";

    /// <summary>The end of the last transaction that was received, released or not; null before the first.</summary>
    public BinlogCheckpoint? Received { get; private set; }

    /// <summary>What to store with any checkpoint up to the last event that was released.</summary>
    public LogProof Proof => _proofs.Proof!;

    /// <summary>Whether the last read gave nothing because the server sent nothing.</summary>
    public bool IsIdle { get; private set; }

    /// <summary>Whether silence does not mean the end: events wait, or the server is still finding its place.</summary>
    public bool ExpectsMore =>
        _received != _released || (_received is 0 && scope.Time.GetElapsedTime(_openedAt) < Limits.FirstWait);

    public async Task ConnectAsync(CancellationToken stop)
    {
        await DisposeAsync().ConfigureAwait(false);
        (_closing, _received, _isScouting) = (new CancellationTokenSource(), _reentry.Number, false);
        _client = await scope.OpenAsync(_reentry.Place, stop).ConfigureAwait(false);
    }

    /// <summary>Does one step: gives an event, or receives one and gives null.</summary>
    public async ValueTask<BinlogEvent?> StepAsync(CancellationToken stop)
    {
        IsIdle = false;
        bool isFull = _heldBytes > Limits.HeldBytes;
        if (_held.Count > 0 && _released < (isFull ? _outcomes.Likely : _outcomes.Settled))
        {
            return Release();
        }

        if (isFull)
        {
            _held.Clear();
            (_heldBytes, _isScouting) = (0, true);
        }

        if (_isScouting && _released < _outcomes.Likely)
        {
            await ConnectAsync(stop).ConfigureAwait(false);
        }

        BinlogEvent? next = await ReceiveAsync(stop).ConfigureAwait(false);
        _watch.See(next, Received ?? from.Start);
        if (next is null or HeartbeatEvent or RotateEvent)
        {
            // These carry a place, which must not overtake events that wait.
            IsIdle = next is null;
            return _received == _released ? next : null;
        }

        Hold(next);
        return null;
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _client, null) is { } client)
        {
            await _closing.CancelAsync().ConfigureAwait(false);
            Task unwanted = Interlocked.Exchange(ref _pending, null) ?? Task.CompletedTask;
            await unwanted.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await client.DisposeAsync().ConfigureAwait(false);
        }

        _closing.Dispose();
    }

    private static long SizeOf(BinlogEvent next) => EventOverheadBytes + next switch
    {
        RowsEvent rows => rows.SizeBytes,
        QueryEvent query => query.SqlBytes.Length * 3L,
        _ => 0,
    };

    private void Hold(BinlogEvent next)
    {
        long number = _received++;
        if (number == _outcomes.Seen)
        {
            _outcomes.See(next);
            Received = (next as CommitEvent)?.Checkpoint ?? Received;
        }

        if (!_isScouting && number >= _released)
        {
            _held.Enqueue(next);
            _heldBytes += SizeOf(next);
        }
    }

    private BinlogEvent? Release()
    {
        BinlogEvent next = _held.Dequeue();
        _heldBytes -= SizeOf(next);
        if (next is BeginEvent begin)
        {
            _reentry = (begin.Checkpoint, _released);
            if (_proofs.FollowsUnlogged(begin))
            {
                throw scope.Refused(begin, "follows others that the server has replicated without logging them");
            }
        }

        _proofs.See(next);
        return _outcomes.Release(_released++, next) ? next : null;
    }

    /// <summary>A read that takes longer than a call is kept for the next one.</summary>
    private async ValueTask<BinlogEvent?> ReceiveAsync(CancellationToken stop)
    {
        ObjectDisposedException.ThrowIf(_client is null, this);
        Task<BinlogEvent?> read = _pending ??= _client.ReadAsync(_closing.Token).AsTask();
        await ((Task)read).WaitAsync(scope.StepWait, scope.Time, stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stop.ThrowIfCancellationRequested();
        if (!read.IsCompleted)
        {
            return null;
        }

        _pending = null;
        try
        {
            return await read.ConfigureAwait(false);
        }
        catch (BinlogException gone) when (_watch.Doubts(gone))
        {
            throw DumpWatch.Reconnect("Its binlog disappeared while it was being read.", gone);
        }
    }
}

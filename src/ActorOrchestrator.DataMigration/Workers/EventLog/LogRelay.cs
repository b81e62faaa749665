using ActorOrchestrator.DataMigration.Workers.Relaying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Copies the log of a source to its worker, and follows it.</summary>
/// <remarks>The copy has the same files with the same bytes, so a position in one is a position in the other. How far
/// it is says its length: nothing else has to be remembered. Its oldest files go when nobody needs them.</remarks>
/// <param name="files">Both.</param>
/// <param name="order">Whose log it is, and whether the copy is to be deleted instead.</param>
/// <param name="from">The folder of the log.</param>
/// <param name="to">The folder of the copy.</param>
/// <param name="time">The clock.</param>
internal sealed class LogRelay(ISourceFiles files, SubtaskOrder order, string from, string to, TimeProvider time)
    : ISubtaskRunner
{
    private readonly string _source = order.Config.Source;
    private readonly byte[] _piece = new byte[Limits.RelayPiece];
    private volatile PurgeOrder? _purge = order.Purge;
    private long? _lookedAt;
    private volatile RunnerStatus _status = new() { Unit = "relay" };

    public RunnerStatus Status => _status;

    public ValueTask<StepOutcome> OpenAsync(CancellationToken stop) => StepAsync(stop);

    public ValueTask<StepOutcome> StepAsync(CancellationToken stop)
    {
        try
        {
            Purge();
            return ValueTask.FromResult(order.Relay is RelayUse.Delete ? Delete() : CopyPiece());
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return ValueTask.FromResult<StepOutcome>(new StepOutcome.Failed(
                "AO-WRK-4211", $"The log of {_source} in {from} cannot be copied to {to}: {problem.Message}",
                IsPassing: true));
        }
    }

    public ValueTask<StepOutcome> AnswerAsync(DdlAnswer answer, CancellationToken stop) => FlushAsync(stop);

    // Each piece is durable when it is written.
    public ValueTask<StepOutcome> FlushAsync(CancellationToken stop) =>
        ValueTask.FromResult<StepOutcome>(new StepOutcome.Advanced(0));

    public void Hear(SubtaskOrder newer) => _purge = newer.Purge;

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private void Purge()
    {
        // Who does not know yet what is needed has not looked: the next step does.
        if (_purge is not { NeededFrom: not "" } purge
            || (_lookedAt is { } last && time.GetElapsedTime(last) < TimeSpan.FromSeconds(purge.Rules.Interval)))
        {
            return;
        }

        // Before anything can fail: copying is more urgent than another try.
        _lookedAt = time.GetTimestamp();
        ImmutableArray<CopiedFile> copied =
        [
            .. LogExtent.Of(files, to).Ends.Select(end => new CopiedFile(
                end.File, end.Offset, time.GetUtcNow() - files.WrittenAt($"{to}/{end.File}"))),
        ];
        if (copied.Length > 1)
        {
            foreach (CopiedFile file in CopyPurge.Choose(copied, purge, files.FreeSpace(to)))
            {
                files.Delete($"{to}/{file.Name}");
            }
        }
    }

    private StepOutcome CopyPiece()
    {
        var log = LogExtent.Of(files, from);
        LogPosition copied = LogExtent.Of(files, to).End;
        if (!log.Has(copied))
        {
            return new StepOutcome.Failed(
                "AO-WRK-4214",
                $"{from}/{copied.File} is missing, or shorter than the {copied.Offset} bytes already copied. Restore "
                + "it, or stop the relay and start it again: that makes a new copy.");
        }

        Show(log, copied);
        if (log.After(copied) is not { } next)
        {
            return new StepOutcome.Idle(Limits.LogPause);
        }

        int read = files.Read($"{from}/{next.File}", next.Offset, _piece);

        // Whole lines; one that is longer than a piece comes in parts.
        int length = read == _piece.Length && !_piece.Contains((byte)'\n') ? read
            : _piece.AsSpan(0, read).LastIndexOf((byte)'\n') + 1;
        if (length == 0 && read > 0)
        {
            if (next.File.Equals(log.End.File, StringComparison.Ordinal))
            {
                return new StepOutcome.Idle(Limits.LogPause);
            }

            // The last line of a file that another one follows may have no end. Who reads it knows whether it is one.
            length = read;
        }

        files.Write($"{to}/{next.File}", next.Offset, _piece.AsSpan(0, length));
        Show(log, next with { Offset = next.Offset + length });
        return new StepOutcome.Advanced(0);
    }

    private StepOutcome.Finished Delete()
    {
        files.Delete(to);
        return new StepOutcome.Finished();
    }

    private void Show(LogExtent log, LogPosition copied) => _status = _status with
    {
        Position = $"{copied}",
        BytesDone = log.BytesBefore(copied),
        BytesKnown = log.BytesBefore(log.End),
    };
}

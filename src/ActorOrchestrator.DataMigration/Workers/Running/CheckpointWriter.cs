using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Writes a subtask's changes and its state, always together (W8), one commit after the other.</summary>
/// <remarks>Once a commit has failed, all later calls fail alike: no checkpoint can pass rows that were lost.</remarks>
internal sealed class CheckpointWriter(ITarget target, RunnerSetting setting) : IAsyncDisposable
{
    private static readonly TimeSpan WarningsInterval = TimeSpan.FromMinutes(1);

    private readonly TriggerGuard? _triggers = target is IServerTarget server ? new(server, setting) : null;
    private Task _commit = Task.CompletedTask;
    private SyncState? _durable;
    private Lazy<string?> _neededFrom = new("");
    private long _number;
    private long _warnedAt;
    private volatile string? _awaited;

    /// <summary>What the target is doing, for people; null while it is not asked. Readable from any thread.</summary>
    public string? Awaited => _awaited;

    /// <summary>Null unless the target is a server. It may be asked only while no commit is under way.</summary>
    public IServerTarget? Server => target as IServerTarget;

    /// <summary>The cursor of the newest commit that is known to have succeeded.</summary>
    public LogPosition? Committed => _durable?.Cursor;

    public bool HasFailed => _commit.IsFaulted;

    public BatchOptions Batching { get; private set; } = new();

    /// <summary>Rows that fill the next batch.</summary>
    public int BatchRows { get; private set; }

    /// <summary>The state of the newest commit, which may be under way.</summary>
    public SyncState? Sent { get; private set; }

    /// <summary>When that commit began, as a timestamp.</summary>
    public long SentAt { get; private set; }

    /// <summary>Where a new runner would begin, which knows only what is committed.</summary>
    /// <remarks>It depends on all tables, so it is worked out on request, and not for each DDL of a burst.</remarks>
    public string? NeededFrom => _neededFrom.Value;

    /// <summary>See <see cref="ITarget.UnmatchedRows"/>.</summary>
    public long UnmatchedRows { get; private set; }

    /// <summary>See <see cref="ITarget.GetWarningsAsync"/>.</summary>
    public ImmutableArray<string> Warnings { get; private set; } = [];

    /// <summary>What was written last; null for nothing.</summary>
    public async ValueTask<SyncState?> ReadAsync(CancellationToken stop)
    {
        _awaited = "the target to answer";
        Checkpoint last = await target.ReadCheckpointAsync(stop).ConfigureAwait(false);
        _awaited = null;
        (Sent, _number, Batching) = (SyncNotes.Read(last.Notes), last.Number, target.Batching);
        BatchRows = Math.Clamp(Batching.Rows, 1, Limits.TransactionRows);
        return Sent is not null && last.SafeModeUntil is { } until && until > Sent.SafeUntil
            ? Sent with { SafeUntil = until }
            : Sent;
    }

    /// <summary>Commits even if nothing is new: from then on no worker of a lower epoch can (W6).</summary>
    public async ValueTask WriteAsync(SyncStep step, CancellationToken stop)
    {
        DownstreamBatch batch = NextBatch(step.State) with { Ddls = step.Ddls };
        await BeginAsync(step.State).ConfigureAwait(false);
        _commit = CommitAsync(batch, step.State, isWarningDue: true, stop);
        await SettleAsync().ConfigureAwait(false);
        foreach (DdlChange ddl in step.Ddls)
        {
            setting.OnDdl?.Invoke(setting.Config, ddl);
        }
    }

    /// <summary>Commits rows, unless nothing is new. If the target allows it, the commit is still under way afterwards.
    /// </summary>
    public async ValueTask SendAsync(
        SyncState state, ImmutableArray<RowChange> rows, bool isSafeMode, CancellationToken stop)
    {
        if (ReferenceEquals(state, Sent) && rows.IsEmpty)
        {
            await SettleAsync().ConfigureAwait(false);
            return;
        }

        DownstreamBatch batch = NextBatch(state) with
        {
            Rows = target is IServerTarget ? rows : [.. rows.SelectMany(row => row.AsTexts())],
            IsLoad = state.Unit is SyncUnit.Load,
            IsDuringCopy = state.Unit is SyncUnit.CatchUp,
            IsSafeMode = isSafeMode,
        };
        batch = (target as IServerTarget)?.Plan(batch) ?? batch;
        await BeginAsync(state).ConfigureAwait(false);
        bool isWarningDue = !rows.IsEmpty && setting.Time.GetElapsedTime(_warnedAt) >= WarningsInterval;
        if (Batching.ReadsAhead && !rows.IsEmpty)
        {
            _commit = Task.Run(() => CommitAsync(batch, state, isWarningDue, stop), stop);
            return;
        }

        _commit = CommitAsync(batch, state, isWarningDue, stop);
        await SettleAsync().ConfigureAwait(false);
    }

    /// <summary>Waits for the newest commit, and throws what it has thrown.</summary>
    public async ValueTask SettleAsync()
    {
        await _commit.ConfigureAwait(false);
        if (Sent is not null && !ReferenceEquals(Sent, _durable))
        {
            (_durable, _neededFrom, UnmatchedRows) = (Sent, new(Sent.NeededFrom), target.UnmatchedRows);
        }
    }

    public async ValueTask DisposeAsync()
    {
        // If it fails, the next writer finds the older checkpoint, and meets the same failure.
        await _commit.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await target.DisposeAsync().ConfigureAwait(false);
    }

    private async Task CommitAsync(DownstreamBatch batch, SyncState state, bool isWarningDue, CancellationToken stop)
    {
        _awaited = batch.Ddls.IsDefaultOrEmpty ? "the target to commit" : "the target to execute a DDL";
        if (_triggers is not null && !batch.Rows.IsEmpty)
        {
            await _triggers.BeforeRowsAsync(state, stop).ConfigureAwait(false);
        }

        await target.CommitAsync(batch, stop).ConfigureAwait(false);
        if (target is IServerTarget && !batch.Rows.IsEmpty)
        {
            TimeSpan took = setting.Time.GetElapsedTime(SentAt);
            BatchRows = BatchGrowth.Next(Batching.Rows, BatchRows, batch.RowCount, took);
        }

        if (isWarningDue)
        {
            IEnumerable<TableName> tables = state.Tables.Values.Where(table => !table.IsDropped && !state.IsDumpOnly)
                .Select(table => table.Target).Distinct();
            Warnings = await target.GetWarningsAsync(tables, stop).ConfigureAwait(false);
            _warnedAt = setting.Time.GetTimestamp();
        }

        _awaited = null;
    }

    private DownstreamBatch NextBatch(SyncState state) =>
        new(setting.Config.Task, setting.Config.Source, setting.Epoch, _number)
        {
            Notes = SyncNotes.Changes(Sent, state),
        };

    private async ValueTask BeginAsync(SyncState state)
    {
        await SettleAsync().ConfigureAwait(false);
        (Sent, SentAt, _number) = (state, setting.Time.GetTimestamp(), _number + 1);
    }
}

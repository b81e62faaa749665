using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Checks the upstream server at each connect and while its log is read, and says what the findings mean for
/// a subtask.</summary>
internal sealed class ServerWatch : IAsyncDisposable
{
    /// <summary>The server can show a new key before its statement has arrived through the log.</summary>
    private static readonly TimeSpan StatementDelay = TimeSpan.FromSeconds(5);

    private readonly SourceScope _scope;
    private ImmutableArray<SourceFinding> _reported;
    private object? _repeatable;
    private bool _isTarget;
    private long? _untrackedSince;

    private ServerWatch(SourceScope scope, SourceMonitor source) => (_scope, Source) = (scope, source);

    public SourceMonitor Source { get; }

    /// <summary>Why changes do not arrive, although the log is read; empty if they do.</summary>
    public string Hindrance { get; private set; } = "";

    /// <exception cref="RunnerException">AO-SRC-4603: the task cannot follow this server's log.</exception>
    public static async Task<ServerWatch> OpenAsync(SourceScope scope, CancellationToken stop)
    {
        var needs = new SourceNeeds(table => scope.Moves(table)) { Gtids = scope.Config.From.EnableGtid };
        var watch = new ServerWatch(
            scope, await SourceMonitor.OpenAsync(scope.LogOptions(isScan: true), needs, stop).ConfigureAwait(false));
        try
        {
            if (watch.Source.Findings.FirstOrDefault(one => one.Problem is SourceProblem.NoLog
                or SourceProblem.StatementFormat or SourceProblem.NoGtids or SourceProblem.NoServerId) is { } wrong)
            {
                string other =
                    wrong.Problem is SourceProblem.NoGtids ? " Or write enable-gtid: false in its file." : "";
                throw new RunnerException("AO-SRC-4603", $"{watch.Tell(wrong)}{other} Then {scope.Resume}");
            }

            await watch.Source.CheckTablesAsync(stop).ConfigureAwait(false);
            watch._isTarget = await OwnWrites.IsTargetAsync(scope.Config, watch.Source.Session.TextsAsync, stop)
                .ConfigureAwait(false);
            watch.ThrowIfLoop();
            watch.Report();
            return watch;
        }
        catch
        {
            await watch.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Returns at once, as a rule.</summary>
    public async ValueTask PollAsync(CancellationToken stop)
    {
        await Source.PollAsync(stop).ConfigureAwait(false);
        Report();
    }

    public async Task CheckAsync(QueryEvent query, CancellationToken stop)
    {
        await Source.CheckTablesAsync(query, stop).ConfigureAwait(false);
        ThrowIfLoop();
        Report();
    }

    /// <summary>Returns at once, unless tables were altered since the last rows.</summary>
    public async ValueTask BeforeRowsAsync(CancellationToken stop)
    {
        if (Source.HasAlteredTables)
        {
            await Source.CheckAlteredAsync(stop).ConfigureAwait(false);
            Report();
        }
    }

    /// <summary>At the end of the log, each cascade of the server has to be a tracked one: version 0.2.0 has neither
    /// tracked nor created foreign keys, and a session can add one without logging it.</summary>
    public void CheckCascades(LogPosition end)
    {
        IEnumerable<TableName> untracked =
            from table in Source.State.Tables
            where table.Value.HasCascade && !Source.Server.LogsCascades && !_scope.Keys.AcceptsLoss(table.Key)
                && Tracked(table.Key, end)?.Schema.ForeignKeys.Any(key => key.Cascades) is false
            select (TableName)table.Key;
        TableName[] found = [.. untracked.Order()];
        _untrackedSince = found is [] ? null : _untrackedSince ?? _scope.Time.GetTimestamp();
        _scope.UntrackedCascades =
            _untrackedSince is { } since && _scope.Time.GetElapsedTime(since) >= StatementDelay ? [.. found] : [];
    }

    /// <summary>A server that logs its own cascades was not asked whether the target can repeat them. But it does not
    /// log those of an older primary, and did not before its upgrade.</summary>
    /// <exception cref="RunnerException">AO-SRC-4617.</exception>
    public void RequireRepeatableCascades(LogPosition at)
    {
        if (!Source.Server.LogsCascades || ReferenceEquals(_repeatable, Source.State.Tables))
        {
            return;
        }

        foreach (TableName child in Source.State.Tables.Where(one => one.Value.HasCascade).Select(one => one.Key))
        {
            UpstreamTables.CheckCascades(_scope, child, Tracked(child, at)?.Schema.ForeignKeys ?? []);
        }

        _repeatable = Source.State.Tables;
    }

    public ValueTask DisposeAsync() => Source.DisposeAsync();

    private TableDefinition? Tracked(TableName table, LogPosition end)
    {
        try
        {
            return _scope.Tracker.Find(table, end);
        }
        catch (RunnerException untracked) when (untracked.Unknown is not null)
        {
            // Its statement is still to be read.
            return null;
        }
    }

    private void ThrowIfLoop()
    {
        if (_isTarget)
        {
            OwnWrites.ThrowIfLoop(
                _scope.Config, Source.State.Tables.Keys.Select(table => (TableName)table), ReplicationFilter.None);
        }
    }

    private string Tell(SourceFinding finding) => $"{_scope.Server.Address}: {finding.Text}";

    private void Report()
    {
        _scope.BinlogRetention = Source.State.Retention;
        if (_reported == Source.Findings)
        {
            return;
        }

        if (Source.Find(SourceProblem.ReplicaDoesNotLog) is { } unlogged)
        {
            throw new RunnerException("AO-SRC-4603", $"{Tell(unlogged)} For the primary, run ao source update FILE, "
                + $"then {_scope.Resume} This log lacks what was replicated so far; to stay on it, {_scope.StartOver}");
        }

        if (Source.Findings.Any(one => one.Problem is SourceProblem.LogFilter or SourceProblem.ReplicaFilter))
        {
            _scope.Gaps |= LogGaps.Filtered;
        }

        // Privileges are left to the server, which knows better.
        _reported = Source.Findings;
        _scope.Report(_reported
            .Where(one => one.Problem is not (SourceProblem.MissingPrivilege or SourceProblem.ReplicationStands))
            .Where(one => one.Problem is not SourceProblem.Cascade || _scope.Config.Settings.AllowCascades)
            .Select(Tell));
        Hindrance = Source.Find(SourceProblem.ReplicationStands) is { } stands ? Tell(stands) : "";
    }
}

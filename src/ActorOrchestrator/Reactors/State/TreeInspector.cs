using ActorOrchestrator.Context.Telemetry;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Describes a tree, for commands and for metrics. It changes nothing in it.</summary>
internal sealed class TreeInspector(StateSpec spec, Feed feed, OpenGroups groups, Ticker ticker, TroubleList troubles)
{
    private readonly TreeContext _tree = spec.Tree;
    private readonly TreeNumbers _numbers = spec.Tree.Telemetry.Show(spec.StoreRevision);
    private readonly LagWatch _lag = new(spec.Tree.Options.Advanced.LagLimit);

    /// <summary>Why no tick starts, in words.</summary>
    public string WaitsFor => ticker.Decision.Reason is WaitReason.PendingGroups
        ? $"{ticker.Decision.Text}: {string.Join(", ", groups.Names.Take(3))}"
        : ticker.Decision.Text;

    private TimeSpan Waited => _tree.Now - ticker.DecidedAt;

    private int BadKeys => feed.State.Quarantine.Count;

    public void UpdateMetrics() =>
        _numbers.Set(feed.Progress, feed.State.Count, groups.Count, BadKeys, feed.BadGroups.Count);

    public void RemoveMetrics() => _tree.Telemetry.Hide(_numbers);

    public OrchestratorProtocol.Explanation Explain() =>
        new(ticker.Decision.Reason, WaitsFor, Waited, ticker.Decision.Until - _tree.Now);

    public OrchestratorProtocol.QuarantineIs Quarantine() =>
        new([.. feed.State.Quarantine.Values], feed.BadGroups.List(_tree.Now));

    public TreeStatus Status() => new(_tree.Reactor, _tree.Scope, feed.IsLoaded ? TreePhase.Ready : TreePhase.Starting)
    {
        Revision = feed.State.Revision,
        Lag = _numbers.Lag,
        Keys = feed.State.Count,
        UnknownKeys = feed.State.UnknownCount,
        Ticks = ticker.Schedule.Ticks,
        Commits = groups.Report.Committed,
        Pending = groups.Count,
        Quarantined = BadKeys + feed.BadGroups.Count,
        Waits = ticker.Decision.Reason,
        WaitsFor = WaitsFor,
        WaitsSince = Waited,
        Troubles = [.. troubles.At(_tree.Now), .. Findings()],
    };

    private IEnumerable<Trouble> Findings()
    {
        long lag = _numbers.Lag;
        if (_lag.Since(_numbers.Revision, lag, _tree.Now) is { } since)
        {
            yield return new Trouble("AO-WAT-2011", $"the snapshot is {lag} revisions behind", true, _tree.Now - since);
        }

        if (BadKeys + feed.BadGroups.Count > 0)
        {
            yield return new Trouble(
                "AO-STA-2401", $"quarantined keys: {BadKeys}, quarantined groups: {feed.BadGroups.Count}", false,
                TimeSpan.Zero);
        }

        foreach (string view in feed.BrokenViews)
        {
            yield return new Trouble("AO-STA-2403", $"the view {view} is broken", false, TimeSpan.Zero);
        }

        if (ticker.Decision.Reason is WaitReason.Barrier && Waited > Limits.ReconnectAfter)
        {
            yield return new Trouble("AO-WAT-2007", ticker.Decision.Text, false, Waited);
        }
    }
}

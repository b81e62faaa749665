using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Context.Telemetry;

/// <content>Log events 2000 to 3999. The category names the reactor. Keys may be named, values never.</content>
internal sealed partial class TreeTelemetry
{
    private readonly ILogger _log;

    public TreeTelemetry(Instruments instruments, ILogger log, string reactor, TimeSpan slowTick)
    {
        _instruments = instruments;
        _log = log;
        _reactor = reactor;
        _tree = new KeyValuePair<string, object?>("tree", reactor);
        _slowTick = slowTick;
    }

    [LoggerMessage(
        2000, LogLevel.Information, "Read {Keys} keys at revision {Revision} in {Elapsed} ({Reason}).",
        EventName = "ListCompleted")]
    private partial void ListCompleted(int keys, long revision, TimeSpan elapsed, string reason);

    [LoggerMessage(
        2001, LogLevel.Warning, "{Code} Resyncing all keys: {Reason}.",
        EventName = "Resync")]
    private partial void LogResync(string code, ResyncReason reason);

    [LoggerMessage(
        2002, LogLevel.Warning, "{Code} Reopening the watch: {Reason}.",
        EventName = "WatchReplaced")]
    public partial void WatchReplaced(string code, string reason);

    [LoggerMessage(
        2003, LogLevel.Warning, "{Code} The history was compacted while the keys were read; this is attempt {Times}.",
        EventName = "ListRestarted")]
    private partial void LogListRestarted(string code, int times);

    [LoggerMessage(
        2004, LogLevel.Error, "{Code} The keys cannot be read; still retrying: {Reason}.",
        EventName = "FeedDegraded")]
    public partial void FeedDegraded(string code, string reason);

    [LoggerMessage(
        2005, LogLevel.Error, "{Code} The store has been replaced: {Reason}",
        EventName = "StoreChanged")]
    public partial void StoreChanged(string code, string reason);

    [LoggerMessage(
        2007, LogLevel.Error,
        "{Code} {Missed} keys differed from the store without a watch event and were repaired.",
        EventName = "AuditDifference")]
    private partial void LogAuditDifference(string code, int missed);

    [LoggerMessage(
        2400, LogLevel.Warning,
        "{Code} The value of {Key} cannot be read and is quarantined: {Reason} (revision {Revision}).",
        EventName = "KeyQuarantined")]
    private partial void LogKeyQuarantined(string key, string code, string reason, long revision);

    [LoggerMessage(
        2401, LogLevel.Information, "{Count} keys are no longer quarantined: they have changed.",
        EventName = "KeysReleased")]
    public partial void KeysReleased(int count);

    [LoggerMessage(
        2402, LogLevel.Debug, "{Key} matches no key template of this program. It is left as it is.",
        EventName = "UnknownKey")]
    public partial void UnknownKey(EtcdKey key);

    [LoggerMessage(
        2403, LogLevel.Error, "{Code} The view {View} threw twice and is disabled: {Reason}.",
        EventName = "ViewBroken")]
    private partial void LogViewBroken(string code, string view, string reason);

    [LoggerMessage(
        2500, LogLevel.Warning, "{Code} A tick took {Elapsed}.",
        EventName = "SlowTick")]
    private partial void LogSlowTick(string code, TimeSpan elapsed);

    [LoggerMessage(
        2501, LogLevel.Error,
        "{Code} The reactor hangs: {Reason}. Its fence is closed, and the process is not alive until it returns.",
        EventName = "TickOverBudget")]
    private partial void LogHung(string code, string reason);

    [LoggerMessage(
        2502, LogLevel.Error,
        "{Code} The reactor threw in tick {Tick}. Nothing is committed; it is called again "
            + "later.",
        EventName = "ReactorThrew")]
    private partial void LogReactorThrew(string code, long tick, Exception fault);

    [LoggerMessage(
        2503, LogLevel.Error, "{Code} An effect of the reactor threw. It is not tried again.",
        EventName = "EffectThrew")]
    private partial void LogEffectThrew(string code, Exception fault);

    [LoggerMessage(
        2507, LogLevel.Error, "{Code} Disposing of the reactor or its scope threw. Work that it started may go on.",
        EventName = "DisposeThrew")]
    private partial void LogDisposeThrew(string code, Exception fault);

    [LoggerMessage(
        2504, LogLevel.Warning,
        "{Code} A tick returned {Groups} groups, and the first {Taken} were taken. The others need another tick.",
        EventName = "GroupsLeftOver")]
    public partial void GroupsLeftOver(string code, int groups, int taken);

    [LoggerMessage(
        2505, LogLevel.Warning, "{Code} Repeated {Count} more times.",
        EventName = "Repeated")]
    public partial void Repeated(string code, long count);

    [LoggerMessage(
        2506, LogLevel.Information,
        "The reactor ticks {Rate:0.##} times a second while nothing changes; its own code takes {Percent:0.###} % of "
            + "a core for that. To tick only on changes, inputs and RequeueAfter, pass "
            + "configure: r => r.Advanced.IdleTickInterval = Timeout.InfiniteTimeSpan in AddReactor.",
        EventName = "IdleTicks")]
    public partial void IdleTicks(double rate, double percent);

    [LoggerMessage(
        2700, LogLevel.Information, "Ready at revision {Revision}.",
        EventName = "TreeReady")]
    public partial void TreeReady(long revision);

    [LoggerMessage(
        2701, LogLevel.Warning, "{Code} Reactor tree failed; restarting in {After}.",
        EventName = "TreeRestarted")]
    private partial void LogTreeRestarted(string code, TimeSpan after, Exception? cause);

    [LoggerMessage(
        2702, LogLevel.Error, "{Code} Reactor tree failed too often and will not restart in this process.",
        EventName = "TreeFailed")]
    private partial void LogTreeFailed(string code, Exception? cause);

    [LoggerMessage(
        2703, LogLevel.Information, "Finished: {Report}.",
        EventName = "TreeFinished")]
    private partial void LogTreeFinished(FinishReport report);

    [LoggerMessage(
        2705, LogLevel.Warning, "{Code} Finished with losses: {Report}.",
        EventName = "TreeFinishedWithLosses")]
    private partial void LogTreeFinishedWithLosses(string code, FinishReport report);

    [LoggerMessage(
        3000, LogLevel.Debug, "Evaluated {Groups} groups.",
        EventName = "Evaluated")]
    public partial void Evaluated(int groups);

    [LoggerMessage(
        2008, LogLevel.Error,
        "{Code} etcd was restored from a backup, so tasks and feeds are held. Check them, and run `ao store release`.",
        EventName = "HeldAfterRestore")]
    public partial void HeldAfterRestore(string code);

    [LoggerMessage(
        3001, LogLevel.Debug, "{Guards} guards did not hold; the groups are evaluated again.",
        EventName = "Conflict")]
    private partial void LogConflict(int guards);

    [LoggerMessage(
        3002, LogLevel.Warning,
        "{Code} No answer to a transaction ({Cause}); its marker will tell whether it was "
            + "applied.",
        EventName = "Ambiguous")]
    private partial void LogAmbiguous(string code, string cause);

    [LoggerMessage(
        3003, LogLevel.Information, "A lost transaction is resolved: {Outcome}.",
        EventName = "Resolved")]
    private partial void LogResolved(string outcome);

    [LoggerMessage(
        3004, LogLevel.Warning, "{Code} Group {Group} is rejected: {Reason}.",
        EventName = "GroupRejected")]
    public partial void GroupRejected(string group, string code, string reason);

    [LoggerMessage(
        3005, LogLevel.Warning, "{Code} Group {Group} is quarantined: {Reason}.",
        EventName = "GroupQuarantined")]
    public partial void GroupQuarantined(string group, string code, string reason);

    [LoggerMessage(
        3006, LogLevel.Error, "{Code} The store says that the leadership term has ended. Writes have stopped.",
        EventName = "Fenced")]
    public partial void Fenced(string code);

    [LoggerMessage(
        3007, LogLevel.Error, "{Code} The store is full. Make room; the groups wait.",
        EventName = "StoreFull")]
    private partial void LogStoreFull(string code);

    [LoggerMessage(
        3008, LogLevel.Warning, "{Code} A transaction took {Elapsed} and ended as {Outcome}.",
        EventName = "SlowTxn")]
    private partial void LogSlowTxn(string code, TimeSpan elapsed, string outcome);

    [LoggerMessage(
        3009, LogLevel.Error, "{Code} It is unknown whether group {Group} is in the store: {Reason}.",
        EventName = "Undetermined")]
    private partial void LogUndetermined(string group, string code, string reason);

    [LoggerMessage(
        3010, LogLevel.Warning, "{Code} Group {Group} has conflicted {Conflicts} times in a row.",
        EventName = "ManyConflicts")]
    private partial void LogManyConflicts(string code, string group, int conflicts);

    [LoggerMessage(
        3012, LogLevel.Error,
        "{Code} etcd denies all writes of this process. The groups wait; a leader makes way for another member: "
            + "{Reason}",
        EventName = "Denied")]
    public partial void Denied(string code, string reason);

    [LoggerMessage(
        3011, LogLevel.Warning, "{Code} A transaction was not applied ({Cause}) and is sent again: {Reason}",
        EventName = "Transient")]
    private partial void LogTransient(string code, string cause, string reason);
}

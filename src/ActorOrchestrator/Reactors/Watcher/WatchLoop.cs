using ActorOrchestrator.Campaign;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Kv;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Watcher.WatcherProtocol;

namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>Feeds the state of a tree: all keys at one revision, then every change after it, without a gap.</summary>
/// <remarks>
/// <para><b>States.</b> Idle until <see cref="Start"/>; listing; watching; pausing before either. One page or batch is
/// asked for at a time.</para>
/// <para><b>Pure parts.</b> <see cref="PagePlan"/>, <see cref="WatchCursor"/>.</para>
/// <para>
/// <b>Failure.</b> A lost stream is the client's to replace. A history that is compacted is nothing special: everything
/// is listed anew, and the state finds out what is different (W9). Only another store ends the tree (W12).
/// </para>
/// </remarks>
internal sealed partial class WatchLoop : Loop
{
    private readonly ICarrier _carrier;
    private readonly IPeer _state;
    private readonly TreeContext _tree;
    private readonly FeedClient _client;
    private readonly RestoreClient? _restore;
    private readonly PagePlan _pages;
    private readonly WatchCursor _cursor;
    private readonly bool _auditsAfterInterruption;
    private Phase _phase = Phase.Listing;
    private ResyncReason? _reason;
    private TimeSpan _listSince;
    private int _listed;
    private int _lists;
    private int _failures;
    private bool _isDegraded;
    private long _number;
    private ulong _clusterId;
    private string? _storeChange;
    private bool _hasRead;

    public WatchLoop(ICarrier carrier, WatcherSpec spec)
    {
        TreeContext tree = spec.Tree;
        _carrier = carrier;
        _state = spec.State;
        _tree = tree;
        _auditsAfterInterruption = spec.AuditsAfterInterruption;
        _client = new FeedClient(spec.Etcd, tree.Keys.Prefix.Range, spec.Timeout, carrier.Self);
        _restore = tree.Options.RestoreGuard is { } guard && tree.Keys.Prefix.Contains(guard.Key)
            ? new RestoreClient(spec.Etcd, guard, tree.Time)
            : null;

        // No key begins with a percent sign that escapes nothing.
        KeyRange listed =
            spec.ShowsOnlyChanges ? KeyRange.Prefix($"{tree.Keys.Prefix.Text}%/") : tree.Keys.Prefix.Range;
        _pages = new PagePlan(
            listed, tree.Options.Advanced.PageKeys, tree.Options.Advanced.PageKeysMax, tree.Options.Advanced.PageBytes)
        {
            Skipped = JobKeysBelow(tree.Keys),
        };
        _cursor = new WatchCursor(tree.Keys.Prefix) { Skipped = _pages.Skipped };
    }

    private enum Phase
    {
        Listing,
        Watching,
    }

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Start:
                OnStart();
                return true;
            case PageRead page when page.Number == _number:
                OnPage(page);
                return true;
            case BatchRead batch when batch.Number == _number:
                OnBatch(batch);
                return true;
            case PageRead or BatchRead:
                return true; // Of a list or watch that was given up.
            case Applied:
                OnApplied();
                return true;
            case Resync resync:
                OnResync(resync.Reason);
                return true;
            case Probe probe:
                OnProbe(probe.Reconnect);
                return true;
            case Woken:
                OnWoken();
                return true;
            case Silence:
                OnSilence();
                return true;
            default:
                return false;
        }
    }

    public override void End() => _client.Dispose();

    // No snapshot shows them, and their checkpoints and inboxes can be far larger than all the rest.
    private static KeyRange? JobKeysBelow(TreeKeys keys) =>
        keys.Reserved.Root.StartsWith(keys.Prefix.Text, StringComparison.Ordinal)
            ? KeyRange.Prefix($"{keys.Reserved.Root}jobs/")
            : null;

    private void OnStart()
    {
        List(null);
        if (_tree.Options.Advanced.AuditInterval is { } interval)
        {
            _carrier.Remind(nameof(ResyncReason.Audit), interval, new Resync(ResyncReason.Audit));
        }
    }

    private void List(ResyncReason? reason)
    {
        _phase = Phase.Listing;
        _reason = reason;
        _listSince = _tree.Now;
        _listed = 0;
        _client.Close();
        _state.Tell(new ListBegan(reason), _carrier.Self);
        _client.ReadFirst(++_number, _pages.First(), _restore);
    }

    private void OnPage(PageRead read)
    {
        if (read.Page is not { } page)
        {
            OnPageFailed(read.Failure!);
            return;
        }

        if (!_hasRead)
        {
            (_hasRead, _storeChange) = (true, _client.StoreChange);
        }

        // Only the first page is of now; the others are of its revision.
        bool isFirstPage = _phase is Phase.Listing && _pages.Revision == 0;
        CheckStore(page.Header, isFirstPage ? _cursor.Watermark : read.AskedAt);
        if (_phase is Phase.Watching)
        {
            return; // It was only to show whether the store went back.
        }

        // The next page is on its way while this one is taken in.
        bool more = _pages.Take(page);
        if (more)
        {
            _client.Read(++_number, _pages.Next());
        }

        _listed += page.Kvs.Count;
        IEnumerable<KeyValue> wanted = page.Kvs.Where(kv => !_cursor.Skips(kv));
        _state.Tell(new ListPage([.. wanted.Select(KeyState.Of)]), _carrier.Self);
        if (!more)
        {
            _lists = 0;
            Recovered();
            _cursor.Reset(_pages.Revision);
            _tree.Telemetry.Listed(_listed, _pages.Revision, _tree.Now - _listSince, _reason);
            _state.Tell(new ListCompleted(_pages.Revision), _carrier.Self);
            Watch();
        }
    }

    private void OnPageFailed(StoreFailure failure)
    {
        if (_phase is Phase.Watching)
        {
            return; // The next silence asks again.
        }

        if (failure.Is(EtcdErrorTexts.Compacted))
        {
            _tree.Telemetry.ListRestarted(++_lists);
            if (_lists >= Limits.ListAttempts)
            {
                _pages.Restart();
                Degraded(failure with { Code = "AO-WAT-2004", Text = "compaction is faster than the list" });
            }
            else
            {
                List(_reason);
                return;
            }
        }
        else if (failure.Class is ErrorClass.Permanent)
        {
            _pages.Restart();
            Degraded(failure);
        }
        else
        {
            _pages.Lose();
            Degraded(failure, isSure: false);
        }

        _carrier.Remind(nameof(Woken), _tree.Pauses.AfterFailures(_failures++), new Woken());
    }

    private void OnResync(ResyncReason reason)
    {
        if (reason is ResyncReason.Audit && _tree.Options.Advanced.AuditInterval is { } interval)
        {
            _carrier.Remind(nameof(ResyncReason.Audit), interval, new Resync(ResyncReason.Audit));
        }

        if (_phase is Phase.Watching)
        {
            _tree.Telemetry.Resyncing(reason);
            List(reason);
        }
    }

    private void OnWoken()
    {
        if (_phase is Phase.Watching)
        {
            Watch();
        }
        else if (_pages.Revision == 0)
        {
            List(_reason);
        }
        else
        {
            // The pages before are good: who began anew each time might never come to the last one.
            _client.Read(++_number, _pages.Next());
        }
    }

    private sealed record Woken : IInnerMessage;

    private sealed record Silence : IInnerMessage;
}

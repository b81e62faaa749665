using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;
using static ActorOrchestrator.Reactors.Watcher.WatcherProtocol;

namespace ActorOrchestrator.Reactors.Mirror;

/// <summary>Follows the keys of a prefix for a reader that is no reactor: all keys first, then each change.</summary>
/// <remarks>
/// <para><b>States.</b> Those of its watcher, which is the one that trees have.</para>
/// <para><b>Failure.</b> After a compaction or a lost connection, and when the endpoints lead to another store, all
/// keys are listed again, and the reader gets the differences.</para>
/// </remarks>
internal sealed class MirrorLoop(ICarrier carrier, MirrorSpec spec) : Loop
{
    private Dictionary<EtcdKey, KeyState> _keys = [];
    private Dictionary<EtcdKey, KeyState> _listed = [];
    private int _watchers;

    public override void Begin() => StartWatcher();

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case ListBegan:
                _listed = [];
                return true;
            case ListPage page:
                foreach (KeyState state in page.States.Where(state => !state.IsHold))
                {
                    _listed[state.Key] = state;
                }

                return true;
            case ListCompleted completed:
                OnListed(completed.Revision);
                return true;
            case Changed changed:
                OnChanged(changed.Changes);
                if (changed.WantsReceipt)
                {
                    carrier.Send(sender, new Applied());
                }

                return true;
            case FeedDegraded degraded:
                spec.Reader(new Troubled(degraded.Why));
                return true;
            case FeedRecovered:
                spec.Reader(new Troubled(null));
                return true;
            case ChildEnded ended:
                OnWatcherEnded(ended.Cause);
                return true;
            case RestartDue:
                StartWatcher();
                return true;
            default:
                return message is Advanced;
        }
    }

    public override void End() => spec.Reader(new Closed());

    private void StartWatcher()
    {
        OrchestratorSetting setting = spec.Setting;
        var keys = TreeKeys.Of(spec.Prefix, setting.Reserved, setting.MemberId, spec.Name) with
        {
            // It is only read, to learn the store's revision; the reader may have no right outside its prefix.
            Marker = spec.Prefix.Key("-"),
        };
        var tree = new TreeContext(
            spec.Name, ReactorScope.Unfenced, new ReactorOptions(), keys, setting.Time,
            setting.Telemetry.Of(spec.Name), new Pauses(new Random(setting.Seed)))
        {
            Retries = setting.Retries,
            Watchdog = new Watchdog(setting.Time, static _ => { }),
        };
        IPeer watcher = carrier.Start(
            $"watcher-{++_watchers}",
            new WatcherSpec(tree, setting.Etcd, setting.Options.Advanced.RequestTimeout, carrier.Self)
            {
                AuditsAfterInterruption = true,
                ShowsOnlyChanges = spec.ShowsOnlyChanges,
            });
        carrier.Send(watcher, new Start());
    }

    private void OnWatcherEnded(Exception? cause)
    {
        string code = (cause as StoreChangedException)?.Code ?? "AO-TRE-2701";
        spec.Reader(new Troubled(new StoreFailure(
            Etcd.Protocol.ErrorClass.Transient, code, cause?.Message ?? "its watcher was stopped")));
        carrier.Remind<RestartDue>(cause is StoreChangedException ? TimeSpan.Zero : Limits.RebuildFirst);
    }

    private void OnListed(long revision)
    {
        IEnumerable<KeyChange> gone =
            from old in _keys.Values
            where !_listed.ContainsKey(old.Key)
            select new KeyChange(old.Key, old, null, IsInitial: false);
        IEnumerable<KeyChange> others =
            from now in _listed.Values
            let old = _keys.GetValueOrDefault(now.Key)
            where old is null || !old.IsSameAs(now)
            select new KeyChange(now.Key, old, now, IsInitial: false);
        spec.Reader(new Mirrored([.. gone, .. others], IsListed: true) { Revision = revision });
        (_keys, _listed) = (_listed, []);
    }

    private void OnChanged(ImmutableArray<FeedChange> changes)
    {
        var told = ImmutableArray.CreateBuilder<KeyChange>(changes.Length);
        foreach (FeedChange change in changes)
        {
            KeyState? now = change.State is { IsHold: false } state ? state : null;
            _keys.Remove(change.Key, out KeyState? old);
            if (now is not null && !spec.ShowsOnlyChanges)
            {
                _keys[change.Key] = now;
            }

            if ((old ?? now) is not null || spec.ShowsOnlyChanges)
            {
                told.Add(new KeyChange(change.Key, old, now, IsInitial: false));
            }
        }

        spec.Reader(new Mirrored(told.DrainToImmutable(), IsListed: false));
    }

    private sealed record RestartDue : IInnerMessage;
}

/// <summary>A mirror of the keys below a prefix.</summary>
/// <param name="Setting">Of the orchestrator.</param>
/// <param name="Name">Stands for a reactor's name in logs and metrics.</param>
/// <param name="Prefix">What it follows.</param>
/// <param name="Reader">Called on the mirror's thread with each of <see cref="MirrorProtocol"/>; it must not block.
/// </param>
internal sealed record MirrorSpec(
    OrchestratorSetting Setting, string Name, KeyPrefix Prefix, Action<IInnerMessage> Reader) : LoopSpec
{
    /// <inheritdoc cref="WatcherSpec.ShowsOnlyChanges"/>
    public bool ShowsOnlyChanges { get; init; }

    public override Loop Make(ICarrier carrier) => new MirrorLoop(carrier, this);
}

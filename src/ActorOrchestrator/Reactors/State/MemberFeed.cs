using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Watcher.WatcherProtocol;

namespace ActorOrchestrator.Reactors.State;

/// <summary>The receiving end of a second watch, for a tree whose prefix does not contain the member keys.</summary>
/// <remarks>They are first read after the tree's own keys, so that the first tick knows every live member that these
/// keys name. They do not move the revision of the snapshot.</remarks>
internal sealed class MemberFeed(ICarrier carrier, TreeContext tree, EtcdState state, TroubleList troubles)
{
    private readonly HashSet<EtcdKey> _known = [];
    private readonly List<KeyState> _listed = [];
    private bool _isListed;

    /// <summary>Null if the tree's own watch brings the members.</summary>
    public IPeer? Watcher { get; set; }

    /// <summary>Whether the first tick need not wait for the members any longer.</summary>
    public bool IsLoaded => Watcher is null || _isListed;

    public void Start() => Watcher?.Tell(new Start(), carrier.Self);

    /// <summary>Takes a message of <see cref="Watcher"/>.</summary>
    public void Handle(object message)
    {
        switch (message)
        {
            case ListBegan:
                _listed.Clear();
                break;
            case ListPage page:
                _listed.AddRange(page.States);
                break;
            case ListCompleted:
                OnListed();
                break;
            case Changed changed:
                OnChanged(changed);
                break;
            case FeedDegraded { Why: var why }:
                // A user who may read the reactor's prefix alone keeps a working reactor, and is told what it lacks.
                _isListed |= why.IsDenial;
                string reason = $"the members below {tree.Keys.Members} cannot be read: {why.Text}";
                troubles.Set(TroubleSource.Members, tree.Now, why.Code, reason, isFatal: !_isListed);
                break;
            case FeedRecovered:
                troubles.Clear(TroubleSource.Members);
                break;
        }
    }

    private void OnListed()
    {
        foreach (EtcdKey gone in _known.Except(_listed.Select(member => member.Key)).ToArray())
        {
            Apply(gone, null);
        }

        _listed.ForEach(member => Apply(member.Key, member));
        _isListed = true;
    }

    private void OnChanged(Changed changed)
    {
        foreach (FeedChange change in changed.Changes)
        {
            Apply(change.Key, change.State);
        }

        if (changed.WantsReceipt)
        {
            carrier.Send(Watcher!, new Applied());
        }
    }

    private void Apply(EtcdKey key, KeyState? member)
    {
        if (member is null)
        {
            _known.Remove(key);
        }
        else
        {
            _known.Add(key);
        }

        state.ApplyMember(key, member);
    }
}

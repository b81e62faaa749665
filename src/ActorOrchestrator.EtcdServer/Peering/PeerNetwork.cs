using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>A member's connections with the others. Thread-safe.</summary>
/// <remarks>
/// <para>Nothing is opened for as long as the member is alone. Snapshots have a connection of their own, so that
/// heartbeats do not wait behind them.</para>
/// <para>A caller of this cluster is answered at the address that it gives, also if it is not in the table: it may
/// have joined while this member was away, and lead by now.</para>
/// </remarks>
/// <param name="identity">This member.</param>
/// <param name="setting">What all connections share.</param>
internal sealed class PeerNetwork(MemberIdentity identity, PeerSetting setting) : IPeerNetwork, IAsyncDisposable
{
    // Addresses of those who are not in the table; beyond it, all are forgotten and call again.
    private const int OthersMax = 256;

    // After it, a connection is closed unless it carries the log's messages to a member.
    private static readonly TimeSpan IdleMax = TimeSpan.FromSeconds(30);

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<(ulong Member, bool IsForSnapshots), PeerLink> _links = new();
    private readonly ConcurrentDictionary<ulong, ImmutableArray<string>> _others = new();
    private volatile MemberTable _members = MemberTable.Of([]);
    private volatile MemberCore? _core;
    private Task _closing = Task.CompletedTask;
    private PeerListener? _listener;
    private ITimer? _timer;
    private bool _hasComplained;
    private bool _isDisposed;

    /// <summary>This member.</summary>
    public MemberIdentity Identity => identity;

    /// <summary>Begins to carry the frames of a member.</summary>
    /// <exception cref="ServerException">It needs the others, and cannot listen for them.</exception>
    public void Start(MemberCore core)
    {
        lock (_gate)
        {
            _core = core;
            _listener = core.Standing is Standing.OnlyVoter ? null : new PeerListener(this, core, setting);
            Open();
        }
    }

    /// <inheritdoc/>
    public void Send(ulong to, PeerFrame frame)
    {
        (ulong, bool) key = (to, frame is PeerFrame.SnapshotPart);
        if (!_links.TryGetValue(key, out PeerLink? link))
        {
            lock (_gate)
            {
                link = LinkTo(key);
            }
        }

        link?.Send(frame);
    }

    /// <inheritdoc/>
    public void SetMembers(MemberTable members)
    {
        lock (_gate)
        {
            foreach (Member left in _members.All.Values.Where(member => !members.All.ContainsKey(member.ID)))
            {
                Remember(left);
            }

            _members = members;
            Open();
        }
    }

    /// <summary>Whether a member is in the table.</summary>
    public bool IsMember(ulong id) => _members.All.ContainsKey(id);

    /// <summary>Where a member is called; nowhere if that is not known.</summary>
    public ImmutableArray<string> AddressesOf(ulong id)
    {
        ImmutableArray<string> announced = _others.GetValueOrDefault(id, []);
        return _members.All.TryGetValue(id, out Member? member)
            ? PeerUrl.Choose(member.PeerURLs, announced)
            : announced;
    }

    /// <summary>This member with the URLs at which it can be called; null if it is not in the table.</summary>
    public Member? Self()
    {
        Member? stored = _members.All.GetValueOrDefault(identity.MemberId);
        return stored is not null && setting.ListensOnlyWithTls ? PeerUrl.WithTls(stored) : stored;
    }

    /// <summary>What this member says first when it calls.</summary>
    public Greeting GreetingAsCaller() => new(Greeting.OwnVersion, identity, Self() is { } self ? [self] : []);

    /// <summary>What it says first when it is called.</summary>
    public Greeting GreetingAsCalled() => new(Greeting.OwnVersion, identity, [.. _members.All.Values]);

    /// <summary>A member of this cluster has called.</summary>
    public void OnCalled(Greeting greeting)
    {
        foreach (Member caller in greeting.Members.Where(member => member.ID == greeting.Identity.MemberId))
        {
            Remember(caller);
        }
    }

    /// <summary>A connection has failed, and frames may be lost.</summary>
    public void OnLost(ulong member) => _core?.ReportUnreachable(member);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        PeerListener? listener;
        lock (_gate)
        {
            _isDisposed = true;
            _timer?.Dispose();
            (listener, _listener) = (_listener, null);
            Close(_ => true);
        }

        await (listener?.DisposeAsync().AsTask() ?? Task.CompletedTask).ConfigureAwait(false);
        await _closing.ConfigureAwait(false);
    }

    private void Remember(Member other)
    {
        if (_others.Count >= OthersMax)
        {
            _others.Clear();
        }

        _others[other.ID] = [.. other.PeerURLs];
    }

    private PeerLink? LinkTo((ulong Member, bool IsForSnapshots) key) =>
        _isDisposed || _core is null || AddressesOf(key.Member).IsEmpty
            ? null
            : _links.GetOrAdd(key, _ => new PeerLink(key.Member, this, setting));

    // All members are called at once, so that a wrong address shows before an election needs it.
    private void Open()
    {
        if (_isDisposed || _core is null || (_listener is null && _members.All.Count == 1))
        {
            return;
        }

        _timer ??= setting.Time.CreateTimer(_ => OnTime(), null, setting.ElectionTimeout, setting.ElectionTimeout);
        foreach (ulong id in _members.All.Keys.Where(id => id != identity.MemberId))
        {
            LinkTo((id, false));
        }

        try
        {
            _listener ??= new PeerListener(this, _core, setting);
        }
        catch (ServerException taken)
        {
            if (!_hasComplained)
            {
                _hasComplained = true;
                PeerLog.NotListening(setting.Log, taken.Code, taken);
            }
        }
    }

    private void OnTime()
    {
        lock (_gate)
        {
            Close(link => link.Value.Idle > IdleMax && (link.Key.IsForSnapshots || !IsMember(link.Key.Member)));
            Open();
        }

        foreach (PeerLink link in _links.Values)
        {
            link.Ping();
        }
    }

    private void Close(Func<KeyValuePair<(ulong Member, bool IsForSnapshots), PeerLink>, bool> isMeant)
    {
        foreach (((ulong, bool) key, PeerLink link) in _links.Where(isMeant).ToArray())
        {
            _links.TryRemove(key, out _);
            _closing = Task.WhenAll(_closing, Task.Run(() => link.DisposeAsync().AsTask()));
        }
    }
}

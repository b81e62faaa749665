using ActorOrchestrator.EtcdServer.Members;

namespace ActorOrchestrator.EtcdServer.Metrics;

/// <summary>The traffic with each other member. Thread-safe.</summary>
/// <remarks>A connection looks its figures up once, and keeps them.</remarks>
internal sealed class PeerFigures
{
    // Callers name their own ids. Those beyond it are counted, and never shown.
    private const int PeersMax = 1_024;

    private ImmutableDictionary<ulong, Peer> _peers = ImmutableDictionary<ulong, Peer>.Empty;
    private volatile Roster _shown = new(0, []);

    /// <summary>The members as of the last <see cref="Show"/>.</summary>
    public Roster Shown => _shown;

    /// <summary>Those of one member.</summary>
    public Peer Of(ulong id) => _peers.Count < PeersMax
        ? ImmutableInterlocked.GetOrAdd(ref _peers, id, static id => new Peer(id))
        : _peers.GetValueOrDefault(id) ?? new Peer(id);

    /// <summary>Shows the present members: an alert must not find the failures of one that was removed.</summary>
    public void Show(ulong self, MemberTable members)
    {
        ImmutableInterlocked.Update(ref _peers, peers => peers.RemoveRange(members.Removed));
        _shown = new(self, [.. members.All.Keys.Where(id => id != self).Order().Select(Of)]);
    }

    /// <summary>This member's id, and the figures of the others.</summary>
    public sealed record Roster(ulong Self, ImmutableArray<Peer> Others);

    /// <summary>The traffic with one member.</summary>
    public sealed class Peer(ulong id)
    {
        /// <summary>Its id.</summary>
        public ulong Id => id;

        /// <summary>Bytes that it was sent.</summary>
        public Figure Sent { get; } = new();

        /// <summary>Bytes that it has sent.</summary>
        public Figure Received { get; } = new();

        /// <summary>Connections to it that broke or could not be opened, and frames that found no room.</summary>
        public Figure SendFailures { get; } = new();

        /// <summary>Round trips to it.</summary>
        public Durations RoundTrip { get; } = new(TimeSpan.FromMicroseconds(100), 16);
    }
}

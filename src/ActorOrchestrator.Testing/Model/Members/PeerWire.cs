using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>One member's connections with the others. Frames take no time, and are lost where a fault parts two.
/// </summary>
/// <param name="cluster">Who there is.</param>
/// <param name="from">Whose frames.</param>
internal sealed class PeerWire(ModelCluster cluster, Face from) : IPeerNetwork
{
    // More are lost, and time out for their callers.
    private const int HeldMax = 10_000;

    // Raft repeats everything but these. As on a real connection, they survive a short break.
    private readonly Queue<(ulong To, PeerFrame Frame)> _held = [];

    public void Send(ulong to, PeerFrame frame)
    {
        if (cluster.Find(to) is not { Process: { } process } target || !cluster.Elections.Lets(from, frame))
        {
            return;
        }

        if (from.Reaches(target))
        {
            PeerFrame sent = Lagged(target, frame);
            ulong sender = from.Id;
            cluster.Pump.Send(() => process.Core.Receive(sender, sent));
        }
        else if (frame is PeerFrame.Consensus { Message.Kind: MessageKind.Propose } && _held.Count < HeldMax)
        {
            _held.Enqueue((to, frame));
        }
    }

    /// <summary>Sends the proposals again that a break has held back.</summary>
    public void Retry()
    {
        for (int left = _held.Count; left > 0; left--)
        {
            (ulong to, PeerFrame frame) = _held.Dequeue();
            Send(to, frame);
        }
    }

    public void SetMembers(MemberTable members)
    {
        // The cluster finds every member by its id.
    }

    private PeerFrame Lagged(Face target, PeerFrame frame)
    {
        if (frame is not PeerFrame.Consensus { Message: { Kind: MessageKind.Append or MessageKind.Heartbeat } message })
        {
            return frame;
        }

        long commit = target.Lag.Hold(message.Commit, cluster.Time.Now, out bool isNew);
        if (isNew)
        {
            cluster.Time.After(target.Lag.By, cluster.Pulse.TickLeader);
        }

        return commit == message.Commit ? frame : new PeerFrame.Consensus(message with { Commit = commit });
    }
}

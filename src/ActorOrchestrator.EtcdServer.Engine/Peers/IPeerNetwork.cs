using ActorOrchestrator.EtcdServer.Members;

namespace ActorOrchestrator.EtcdServer.Peers;

/// <summary>Carries frames to the other members, whose <c>Receive</c> takes them.</summary>
/// <remarks><para>Called by any thread, often from inside the section: it must not wait, and must not throw. A frame
/// may be lost or late, but must never arrive twice: a forwarded proposal would be applied twice.</para></remarks>
internal interface IPeerNetwork
{
    /// <summary>Sends a frame. Those to one member should stay in order, for speed.</summary>
    void Send(ulong to, PeerFrame frame);

    /// <summary>The members have changed. Those that have left are still sent a few frames.</summary>
    void SetMembers(MemberTable members);
}

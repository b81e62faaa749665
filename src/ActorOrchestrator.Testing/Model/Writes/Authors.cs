using ActorOrchestrator.Testing.Model.Members;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Writes;

/// <summary>The requests that members are working on, so that the history can say who wrote a revision.</summary>
internal sealed class Authors
{
    // The id of a request begins with the low bits of its member's id.
    private const int MemberShift = 48;

    private readonly LinkedList<(ulong Member, IMessage Request, string Who)> _open = [];

    /// <summary>Notes a request, until the result is disposed.</summary>
    public Entry Add(Face face, IMessage request, string who) => new(_open.AddLast((face.Id, request, who)));

    /// <summary>Who has asked for an entry that was applied.</summary>
    public string Of(InternalRaftRequest entry)
    {
        IMessage? request = entry.Put ?? entry.Txn ?? entry.DeleteRange ?? (IMessage?)entry.LeaseRevoke;
        string? indirect = null;
        foreach ((ulong member, IMessage asked, string who) in _open)
        {
            if ((ushort)member != entry.Header.ID >> MemberShift)
            {
                continue;
            }

            if (asked.Equals(request))
            {
                return who;
            }

            // These write by requests of their own, and mostly as soon as they come.
            bool writes = asked is CampaignRequest or ProclaimRequest or ResignRequest or LockRequest or UnlockRequest;
            indirect = writes ? who : indirect;
        }

        return entry.LeaseRevoke is { } revoke
            ? $"expiry of lease {revoke.ID:x}"
            : indirect ?? "a call that had already failed";
    }

    /// <summary>A request that is open.</summary>
    internal readonly struct Entry(LinkedListNode<(ulong Member, IMessage Request, string Who)> node) : IDisposable
    {
        public void Dispose() => node.List?.Remove(node);
    }
}

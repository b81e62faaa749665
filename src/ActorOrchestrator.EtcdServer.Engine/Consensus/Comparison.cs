namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>The digests that members have told for one entry, and what follows from them. Pure.</summary>
internal sealed class Comparison
{
    private readonly Dictionary<ulong, uint> _digests = [];

    /// <summary>Takes a member's digest.</summary>
    public void Add(ulong member, uint digest) => _digests[member] = digest;

    /// <summary>A member's digest; null if it has told none.</summary>
    public uint? Of(ulong member) => _digests.TryGetValue(member, out uint digest) ? digest : null;

    /// <summary>The digest that more than half of the voters have; null if there is none, or none yet.</summary>
    public uint? Majority(ImmutableArray<ulong> voters) => voters.Select(Of).OfType<uint>().CountBy(digest => digest)
        .Where(equal => equal.Value > voters.Length / 2).Select(equal => (uint?)equal.Key).FirstOrDefault();

    /// <summary>The members, learners too, that have told another digest.</summary>
    public IEnumerable<ulong> DifferingFrom(uint digest) =>
        _digests.Where(told => told.Value != digest).Select(told => told.Key);
}

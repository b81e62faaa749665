using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Cluster.Forming;

/// <summary>Reads and changes a cluster's list of members. Each change holds only if what it was decided on still does.
/// </summary>
/// <remarks>No change tells whether it was made: the next reading does, also after a lost answer.</remarks>
internal sealed class RosterClient(IEtcdKv kv, FormationSettings settings, NodeId self)
{
    private readonly string _id = $"{settings.Prefix}/{IdText.Escape(settings.Name)}/id";

    public string Nodes { get; } = $"{settings.Prefix}/{IdText.Escape(settings.Name)}/node/";

    /// <summary>By host and port alone, as people type it.</summary>
    public string OwnKey => Nodes + IdText.Escape(self.Address[(self.Address.LastIndexOf('@') + 1)..]);

    /// <param name="isWhole">False reads only this node's entry.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<Roster> ReadAsync(bool isWhole, CancellationToken stop)
    {
        KeyRange range = isWhole ? KeyRange.Prefix(Nodes) : KeyRange.Single(OwnKey);
        var nodes = new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = Limits.Nodes };
        TxnResponse answer =
            await Txn.Of(Op.Get(_id), Op.Get(nodes)).CommitAsync(kv, cancellationToken: stop).ConfigureAwait(false);
        KeyValue? id = answer.Responses[0].ResponseRange.Kvs.FirstOrDefault();
        return new Roster(
            id?.Value.ToStringUtf8(),
            id?.ModRevision ?? 0,
            [
                .. answer.Responses[1].ResponseRange.Kvs.Select(pair => new RosterEntry(
                    pair.Key.ToStringUtf8(), NodeId.Parse(pair.Value.ToStringUtf8()), pair.ModRevision,
                    HasTtl: pair.Lease is not 0)),
            ]);
    }

    /// <summary>Only while no node is listed.</summary>
    public Task FoundAsync(long lease, CancellationToken stop) => CommitAsync(
        Txn.When(Guard.CreateRevision(KeyRange.Prefix(Nodes)).EqualTo(0))
            .Then(Op.Put(_id, $"{self}"), Op.Put(OwnKey, $"{self}", lease)),
        stop);

    /// <summary>Only while the cluster is the same, and the member that has answered is still listed.</summary>
    public Task EnterAsync(Roster roster, RosterEntry member, long lease, CancellationToken stop) => CommitAsync(
        Txn.When(Guard.ModRevision(_id).EqualTo(roster.IdRevision), IsUnchanged(member))
            .Then(Op.Put(OwnKey, $"{self}", lease)),
        stop);

    /// <summary>Lists a member again whose keys were deleted, unless another cluster has been founded.</summary>
    public Task RestoreAsync(Roster roster, string cluster, long lease, CancellationToken stop) => CommitAsync(
        Txn.When(Guard.ModRevision(_id).EqualTo(roster.IdRevision))
            .Then(Op.Put(OwnKey, $"{self}", lease))
            .Then(roster.Id is null ? [Op.Put(_id, cluster)] : []),
        stop);

    public Task ForgetAsync(RosterEntry entry, CancellationToken stop) =>
        CommitAsync(Txn.When(IsUnchanged(entry)).Then(Op.Delete(entry.Key)), stop);

    /// <summary>Only while this node is listed, so that a living cluster never empties its list.</summary>
    public Task RemoveAsync(RosterEntry entry, CancellationToken stop) => CommitAsync(
        Txn.When(IsUnchanged(entry), Guard.Value(OwnKey).EqualTo($"{self}")).Then(Op.Delete(entry.Key)), stop);

    public Task LeaveAsync(CancellationToken stop) =>
        CommitAsync(Txn.When(Guard.Value(OwnKey).EqualTo($"{self}")).Then(Op.Delete(OwnKey)), stop);

    private static Compare IsUnchanged(RosterEntry entry) => Guard.ModRevision(entry.Key).EqualTo(entry.Revision);

    // Its guards make twice as good as once.
    private Task<TxnResponse> CommitAsync(TxnBuilder txn, CancellationToken stop) =>
        txn.CommitAsync(kv, new CallOptions { Repeat = RepeatRule.Idempotent }, stop).AsTask();
}

using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>What all members must have alike at one entry: keys and their history, leases, users and roles.</summary>
/// <remarks><para>Taken in the section, hashed by any thread. Compaction waits until it is disposed. Members of
/// neighbouring releases compare the number, so it must not change.</para></remarks>
internal sealed class StateDigest : IDisposable
{
    private readonly StoreView _view;
    private readonly StoreImage _hold;
    private readonly ImmutableArray<LeaseItem> _leases;
    private readonly AuthImage _auth;

    /// <summary>Takes what is applied.</summary>
    public StateDigest(Applier applier)
    {
        _view = applier.Store.Publish();
        _hold = _view.OpenImage();
        _leases = applier.Leases.ToItems();
        _auth = applier.Auth.ToImage();
    }

    /// <summary>Reads all of it.</summary>
    public uint Compute()
    {
        var hash = new KvHash();
        _view.AddTo(ref hash);
        foreach (LeaseItem lease in _leases.OrderBy(lease => lease.Id))
        {
            hash.Add(lease.Id);
            hash.Add(lease.Ttl);
        }

        hash.Add(_auth.IsEnabled ? 1 : 0);
        foreach (IMessage userOrRole in _auth.Users.Concat<IMessage>(_auth.Roles))
        {
            hash.Add(userOrRole.ToByteArray());
        }

        return hash.Value;
    }

    /// <inheritdoc/>
    public void Dispose() => _hold.Dispose();
}

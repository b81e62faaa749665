using ActorOrchestrator.EtcdServer.Leases;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Makes a store from a snapshot.</summary>
/// <param name="leases">Has all leases already: keys are attached to them.</param>
/// <param name="revision">Of the view that was written.</param>
/// <param name="compactRevision">Of the view that was written.</param>
internal sealed class StoreLoader(ILeaseBook leases, long revision, long compactRevision)
{
    private readonly StoreWriter _writer = new(leases, revision);

    /// <summary>The next record of <see cref="StoreImage.Records"/>, read by <see cref="Record.ReadAll"/>.</summary>
    public void Add(Record record) => _writer.Load(record, isLogged: record.Main >= compactRevision);

    /// <summary>The store, published, when all records are added.</summary>
    public MvccStore Finish()
    {
        foreach (Record newest in _writer.Keys.Tree.In(KeyRange.Everything))
        {
            if (newest.Lease != 0)
            {
                leases.Attach(newest.Lease, newest.Key.ToArray());
            }
        }

        return new MvccStore(leases, _writer, compactRevision);
    }
}

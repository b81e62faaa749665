using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>The transactions of one tree: each has an id, and compares the marker that the one before wrote. Pure.
/// </summary>
/// <param name="form">What they have in common.</param>
/// <param name="name">What their ids begin with.</param>
internal sealed class TxnChain(TxnForm form, string name)
{
    private long _markerRevision;
    private bool _isMarkerLeased;
    private long _made;

    public TxnForm Form => form;

    /// <summary>The store as the present attempt knows it.</summary>
    public Ledger Ledger { get; private set; } = null!;

    /// <summary>The tree's own last write: nothing is evaluated on an older snapshot.</summary>
    public long Barrier { get; private set; }

    /// <summary>The newest revision that the present attempt knows.</summary>
    public long Known => Math.Max(Barrier, Ledger.BaseRevision);

    public void Rebase(Snapshot at)
    {
        Ledger = new Ledger(at, form.Reserved);
        _markerRevision = at.Reserved.Find(form.Marker)?.ModRevision ?? 0;
        _isMarkerLeased = at.Reserved.Find(form.Marker)?.LeaseId == form.Lease;
    }

    public TxnDraft Next() => Draft(++_made);

    public void OnCommitted(TxnPlan plan, long revision)
    {
        Barrier = _markerRevision = revision;
        Ledger.Apply(plan, revision);
    }

    public void OnNotApplied(long revision) => Barrier = Math.Max(Barrier, revision);

    /// <returns>The outcome of a group that does not fit into a transaction even alone; null if it fits.</returns>
    public GroupOutcome.Rejected? MisfitOf(PatchScope group, Guarding guarding)
    {
        // Most groups are so far from the limits that an estimate is enough.
        const int OpsOfAKey = 2;
        int ops = (group.Guarded.Count + group.Writes.Count + 2) * OpsOfAKey;
        long bytes = ops * 512L;
        foreach (KeyState? written in group.Writes.Values)
        {
            bytes += written?.Value.Length ?? 0;
        }

        return (ops >= form.MaxOps || bytes >= form.MaxBytes) && Draft(_made + 1).TryAdd(group, guarding) is { } code
            ? form.TooLarge(code, group)
            : null;
    }

    private TxnDraft Draft(long number) => new(form, Ledger, $"{name}.{number}", _markerRevision, _isMarkerLeased);
}

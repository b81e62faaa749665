using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Counts what keeps a tree from committing, and reports what needs a person.</summary>
internal sealed class TxnAlarms(ICarrier carrier, TreeContext tree, IPeer state)
{
    // More would be a loop that goes unnoticed: it is reported, and continues.
    private const int ManyConflicts = 100;

    /// <summary>Since the last commit.</summary>
    public int Conflicts { get; set; }

    /// <summary>Since etcd last let this process write.</summary>
    public int Denials { get; set; }

    public void OnConflict(string group)
    {
        if (++Conflicts % ManyConflicts == 0)
        {
            tree.Telemetry.ManyConflicts(group, Conflicts);
            Raise("AO-TXN-3010", $"the group {group} keeps conflicting with other writers", isFatal: false);
        }
    }

    public void OnFailure(StoreFailure failure)
    {
        if (failure.Is(EtcdErrorTexts.NoSpace))
        {
            tree.Telemetry.StoreFull();
            Raise("AO-TXN-3009", "the store is full", isFatal: true);
        }
    }

    /// <summary>The process may write nothing: a leader makes way for another one.</summary>
    public void OnDenied(StoreFailure failure)
    {
        const string Code = "AO-TXN-3022";
        string reason = $"etcd denies all writes of this process: {failure.Text.TrimEnd('.')}";
        Raise(Code, reason, isFatal: true);
        if (Denials++ > 0)
        {
            return;
        }

        tree.Telemetry.Denied(Code, failure.Text);
        if (tree.Scope is ReactorScope.Owner)
        {
            carrier.TellParent(new TreeProtocol.TreeFailed(tree.Reactor, Code, reason, TreeEnd.Denied));
        }
    }

    private void Raise(string code, string reason, bool isFatal) =>
        carrier.Send(state, new TxnProtocol.Troubled(new Trouble(code, reason, isFatal, TimeSpan.Zero)));
}

using ActorOrchestrator.Reactors.Txn;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>The parts of a commit loop, on an empty snapshot of revision 10.</summary>
internal sealed class ChainStand
{
    public ChainStand(int maxOps = 128)
    {
        var options = new ReactorOptions { Advanced = { MaxOps = maxOps } };
        Chain = new TxnChain(TxnForm.Of(TreeStand.Fence, TreeStand.Fence.LeaseId, Tree.Context.Keys, options), "inc");
        Chain.Rebase(App.At(10));
        Pending = new PendingGroups(Chain, options);
        Packer = new TxnPacker(Chain, Pending);
        Spec = Tree.Spec.Txn(State, 1);
        Alarms = new TxnAlarms(Tree.Carrier, Tree.Context, State);
    }

    public TreeStand Tree { get; } = new();

    public TxnChain Chain { get; }

    public PendingGroups Pending { get; }

    public TxnPacker Packer { get; }

    public HandPeer State { get; } = new("state");

    public TxnSpec Spec { get; }

    public TxnAlarms Alarms { get; }

    public TxnSender NewSender() => new(Tree.Carrier, Spec, Chain, Alarms);

    /// <summary>Adds groups, and begins an attempt.</summary>
    public List<EvaluatedGroup> Begin(params PatchGroup[] groups)
    {
        foreach (PatchGroup group in groups)
        {
            Pending.Add(new PendingGroup(1, group, new Guarding(Isolation.WriteSet, AbsenceGuard.Epoch, App.Prefix)));
        }

        List<EvaluatedGroup> ready = Pending.Evaluate(App.At(10), TimeSpan.Zero);
        Packer.Begin(ready);
        return ready;
    }
}

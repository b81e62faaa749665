using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>The commit loop's side of the conversation with the state: reports outcomes, waits for a base, closes.
/// </summary>
internal sealed class StateLink(ICarrier carrier, TxnSpec spec, TxnChain chain, PendingGroups pending, TxnSender sender)
{
    public CommitPhase Phase { get; set; }

    /// <summary>What was waited for last.</summary>
    public BaseWanted? Wanted { get; private set; }

    /// <summary>Whether the state waits for <see cref="Closed"/>.</summary>
    public bool IsClosing { get; set; }

    /// <summary>Why the groups are to be abandoned; null if they are not.</summary>
    public string? GivenUp { get; private set; }

    /// <summary>Tells what is done. The barrier goes with it, so that no tick can come between the two (L3).</summary>
    public void Report()
    {
        if (pending.TakeSettled() is { Length: > 0 } settled)
        {
            carrier.Send(spec.State, new Settled(settled, chain.Barrier));
        }
    }

    /// <param name="wanted">Null for the newest snapshot that has the tree's own writes.</param>
    public void AwaitBase(BaseWanted? wanted = null)
    {
        if (!CloseIfGivenUp())
        {
            (Phase, Wanted) = (CommitPhase.WaitingForBase, wanted ?? BaseWanted.From(chain.Barrier));
            Report();
            carrier.Send(spec.State, new AwaitBase(Wanted));
        }
    }

    public void Pause(TimeSpan time)
    {
        Phase = CommitPhase.Pausing;
        Report();
        carrier.Remind<RetryDue>(time);
    }

    public void GiveUp(string code)
    {
        (GivenUp, IsClosing) = (code, true);
        CloseIfGivenUp();
    }

    /// <summary>What is under way may be in the store already: first its fate, then the end.</summary>
    public bool CloseIfGivenUp()
    {
        if (GivenUp is null || sender.IsBusy)
        {
            return false;
        }

        Abandon(GivenUp, "the tree was stopped before it was committed");
        CloseIfAsked();
        return true;
    }

    /// <summary>L8: the tenure is over. The tree sends nothing more, and does not resign.</summary>
    public void CloseFenced(TxnVerdict.Fenced fenced)
    {
        spec.Permit.Gate.Close();
        spec.Tree.Telemetry.Fenced(fenced.Code);
        Abandon(fenced.Code, "the leadership term has ended");
        CloseIfAsked();
        carrier.TellParent(new TreeProtocol.Fenced(fenced.Loss));
    }

    public void CloseIfAsked()
    {
        if (IsClosing)
        {
            Phase = CommitPhase.Closed;
            carrier.Send(spec.State, new Closed());
        }
    }

    public void Abandon(string code, string reason)
    {
        pending.AbandonAll(code, reason);
        Phase = CommitPhase.Closed;
        Report();
    }

    public sealed record RetryDue : IInnerMessage;
}

/// <summary>What the commit loop is doing.</summary>
internal enum CommitPhase
{
    Idle,
    WaitingForBase,
    Pausing,
    Writing,
    Closed,
}

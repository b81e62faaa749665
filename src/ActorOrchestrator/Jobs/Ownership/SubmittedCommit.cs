using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The commit of a <see cref="LoopJob"/> that waits or is in flight.</summary>
internal sealed class SubmittedCommit
{
    private Action<JobException?>? _then;

    /// <summary>Null if there is none.</summary>
    public FencedCommit? Commit { get; private set; }

    public void Begin(FencedCommit commit, Action<JobException?> then)
    {
        Commit = commit;
        _then = then;
        commit.Prepare();
    }

    public void SettleIfRefused()
    {
        if (Commit?.Refusal is { } refusal)
        {
            Settle(refusal);
        }
    }

    /// <returns>False if the fence has failed.</returns>
    public bool OnAnswered(FencedCommit commit, TxnResponse? response)
    {
        if (commit != Commit || response is null)
        {
            return true; // The end of the ownership or of the session has settled it.
        }

        FencedCommit.Outcome outcome = commit.OnAnswered(response);
        if (outcome is FencedCommit.Outcome.Retry)
        {
            commit.Prepare();
        }
        else if (outcome is FencedCommit.Outcome.Committed)
        {
            Settle(refusal: null);
        }

        return outcome is not FencedCommit.Outcome.Fenced;
    }

    public void Abandon()
    {
        Commit?.IsAbandoned = true;
        Commit = null;
    }

    private void Settle(JobException? refusal)
    {
        Commit = null;
        _then!(refusal);
    }
}

using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>What has become of a transaction. Pure.</summary>
internal abstract record TxnVerdict
{
    private TxnVerdict()
    {
    }

    /// <summary>Reads the answer to a plan.</summary>
    /// <param name="plan">What was sent.</param>
    /// <param name="answer">What came back.</param>
    /// <param name="incarnation">What the ids of this process's transactions begin with.</param>
    public static TxnVerdict Read(TxnPlan plan, TxnResponse answer, string incarnation)
    {
        if (answer.Succeeded)
        {
            return new Committed(answer.Header.Revision);
        }

        int at = 0;
        KeyValue? fence = plan.HasFence ? Found(answer, at++) : null;
        KeyValue? marker = Found(answer, at++);

        // First the marker: also who is fenced by now may have been faster than the fence's end.
        if (marker?.Value.ToStringUtf8().Equals(plan.TxnId, StringComparison.Ordinal) == true)
        {
            return new Committed(marker.ModRevision);
        }

        if (plan.HasFence && fence?.CreateRevision != plan.Request.Compare[0].CreateRevision)
        {
            return new Fenced(FenceLoss.KeyGone);
        }

        if (marker is not null && marker.ModRevision != plan.MarkerRevision
            && !marker.Value.ToStringUtf8().Contains(incarnation, StringComparison.Ordinal))
        {
            return new Fenced(FenceLoss.MarkerTaken);
        }

        var failed = ImmutableArray.CreateBuilder<SeenKey>();
        if ((marker?.ModRevision ?? 0) != plan.MarkerRevision)
        {
            failed.Add(new SeenKey(
                new KeyGuard(
                    new EtcdKey(plan.Request.Failure[at - 1].RequestRange.Key), plan.MarkerRevision, "(marker)"),
                marker?.ModRevision ?? 0));
        }

        foreach (KeyGuard guard in plan.Guards)
        {
            long seen = Found(answer, at++)?.ModRevision ?? 0;
            if (guard.IsRange ? seen > guard.ModRevision : seen != guard.ModRevision)
            {
                failed.Add(new SeenKey(guard, seen));
            }
        }

        return new Conflict(failed.ToImmutable());
    }

    /// <summary>The key that one of the reads of a transaction has found; null if none.</summary>
    public static KeyValue? Found(TxnResponse answer, int index) =>
        answer.Responses[index].ResponseRange.Kvs is [var first, ..] ? first : null;

    /// <summary>It is in the store.</summary>
    public sealed record Committed(long Revision) : TxnVerdict;

    /// <summary>The tenure is over, or somebody else writes in our name. Nothing was written, and nothing may
    /// be.</summary>
    public sealed record Fenced(FenceLoss Loss) : TxnVerdict
    {
        public string Code => Loss switch
        {
            FenceLoss.KeyGone => "AO-TXN-3007",
            FenceLoss.MarkerTaken => "AO-TXN-3008",
            _ => "AO-SES-1501",
        };
    }

    /// <summary>Somebody was faster.</summary>
    public sealed record Conflict(ImmutableArray<SeenKey> Failed) : TxnVerdict;

    /// <summary>A key that had to be absent existed for a moment before it was held.</summary>
    public sealed record Touched : TxnVerdict;

    /// <summary>It was not applied, and from this revision on it cannot be.</summary>
    public sealed record NotApplied(long Revision) : TxnVerdict;

    /// <summary>It was not applied, and is not sent again because the tree stops.</summary>
    public sealed record Withdrawn : TxnVerdict;

    /// <summary>The answer was lost, and so is the history that would tell.</summary>
    public sealed record Undetermined : TxnVerdict;

    /// <summary>etcd refuses something in it.</summary>
    public sealed record Refused(StoreFailure Why) : TxnVerdict;

    /// <summary>etcd lets this process write nothing at all.</summary>
    public sealed record Denied : TxnVerdict;

    /// <summary>Only the watch can tell, once it has come that far.</summary>
    public sealed record NeedsBase(BaseWanted Wanted) : TxnVerdict;
}

/// <summary>A guard that did not hold.</summary>
/// <param name="Guard">What was wanted.</param>
/// <param name="ModRevision">What is there; 0 for absent.</param>
internal readonly record struct SeenKey(KeyGuard Guard, long ModRevision);

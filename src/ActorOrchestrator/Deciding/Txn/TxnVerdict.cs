using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Deciding.Txn;

/// <summary>What etcd's answer to a transaction means. Pure.</summary>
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
            return new Fenced("AO-TXN-3007");
        }

        if (marker is not null && marker.ModRevision != plan.MarkerRevision
            && !marker.Value.ToStringUtf8().Contains(incarnation, StringComparison.Ordinal))
        {
            return new Fenced("AO-TXN-3008");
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

    private static KeyValue? Found(TxnResponse answer, int index) =>
        answer.Responses[index].ResponseRange.Kvs is [var first, ..] ? first : null;

    /// <summary>It is in the store.</summary>
    public sealed record Committed(long Revision) : TxnVerdict;

    /// <summary>The tenure is over, or somebody else writes in our name. Nothing was written, and nothing may
    /// be.</summary>
    public sealed record Fenced(string Code) : TxnVerdict;

    /// <summary>Somebody was faster.</summary>
    public sealed record Conflict(ImmutableArray<SeenKey> Failed) : TxnVerdict;
}

/// <summary>A guard that did not hold.</summary>
/// <param name="Guard">What was wanted.</param>
/// <param name="ModRevision">What is there; 0 for absent.</param>
internal readonly record struct SeenKey(KeyGuard Guard, long ModRevision);

using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Reactors.State;
using Google.Protobuf;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>L6: finds out what became of a transaction whose answer was lost. Pure.</summary>
/// <remarks>It is neither guessed nor repeated: a second transaction competes with the lost one for the marker. The
/// winner makes the other's compare fail, however late that one arrives.</remarks>
internal sealed class LostTxn(TxnPlan lost, TxnForm form)
{
    private string RivalId => "resolve:" + lost.TxnId;

    /// <summary>The second transaction.</summary>
    /// <param name="mayWrite">False behind a closed gate: then it only reads.</param>
    public TxnRequest Rival(bool mayWrite)
    {
        var request = new TxnRequest();
        request.Compare.AddRange(lost.Request.Compare.Take(lost.HasFence ? 2 : 1));
        request.Failure.AddRange(lost.Request.Failure.Take(lost.HasFence ? 2 : 1));
        request.Success.AddRange(
            mayWrite ? [TxnParts.Put(form.Marker, ByteString.CopyFromUtf8(RivalId), form.Lease)] : request.Failure);
        return request;
    }

    /// <summary>Reads the answer to <see cref="Rival"/>.</summary>
    /// <returns>Null if the lost transaction can still be applied.</returns>
    public TxnVerdict? Read(TxnResponse answer)
    {
        if (answer is { Succeeded: true, Responses: [{ ResponsePut: not null }] })
        {
            return new TxnVerdict.NotApplied(answer.Header.Revision);
        }

        KeyValue? marker = TxnVerdict.Found(answer, lost.HasFence ? 1 : 0);
        string? writtenBy = marker?.Value.ToStringUtf8();
        bool isFenceGone = lost.HasFence && TxnVerdict.Found(answer, 0)?.CreateRevision != form.Fence!.CreateRevision;
        bool isUnchanged = (marker?.ModRevision ?? 0) == lost.MarkerRevision;
        return marker switch
        {
            not null when lost.TxnId.Equals(writtenBy, StringComparison.Ordinal) =>
                new TxnVerdict.Committed(marker.ModRevision),
            not null when RivalId.Equals(writtenBy, StringComparison.Ordinal) =>
                new TxnVerdict.NotApplied(marker.ModRevision),
            _ when isUnchanged && !isFenceGone => null,
            not null when isUnchanged => new TxnVerdict.NotApplied(answer.Header.Revision),

            // The lease took the marker along: only the watch knows what it said before.
            _ => new TxnVerdict.NeedsBase(BaseWanted.From(answer.Header.Revision)),
        };
    }

    /// <summary>The watch has passed the moment of the loss: it has seen the marker, or there never was one.</summary>
    /// <param name="seen">The last marker that the watch has delivered.</param>
    /// <param name="baseRevision">What the lost transaction was evaluated on.</param>
    public TxnVerdict Read(MarkerTrace seen, long baseRevision) =>
        seen.TxnId.Equals(lost.TxnId, StringComparison.Ordinal) ? new TxnVerdict.Committed(seen.Revision)
        : seen.Since <= Math.Max(lost.MarkerRevision, baseRevision) ? new TxnVerdict.NotApplied(seen.Revision)
        : new TxnVerdict.Undetermined();
}

using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using Google.Protobuf;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Completes a handover: assigns a feed to its next capture, after its processor here has ended.</summary>
internal static class HandoverWriter
{
    /// <summary>Retries until the feed has another epoch, whether by this write or by the owner's.</summary>
    public static async Task WriteAsync(CaptureScope scope, Handover handover, CancellationToken stop)
    {
        string key = $"{scope.Keys.Assignments.At(handover.Feed).Key}";
        var journal = new FeedJournal(scope, handover.Feed);
        for (var pace = new RetryPace(); !stop.IsCancellationRequested;)
        {
            try
            {
                TxnResponse answer = await Txn.When(Guard.ModRevision(key).EqualTo(handover.Epoch))
                    .Then(Op.Put(ByteString.CopyFromUtf8(key), StoredJson.Write(handover.To)))
                    .CommitAsync(scope.Etcd.Kv, new CallOptions { Repeat = RepeatRule.Idempotent }, stop)
                    .ConfigureAwait(false);
                if (answer.Succeeded)
                {
                    scope.Log.HandedOver(handover.Feed, handover.To.Capture);
                }

                return;
            }
            catch (EtcdException failure)
            {
                journal.Warn(new Finding("AO-CAP-8306", failure.Message));
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                return;
            }

            await scope.PauseAsync(pace.Next(), stop).ConfigureAwait(false);
        }
    }
}

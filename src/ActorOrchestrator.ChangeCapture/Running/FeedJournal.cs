using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Logs what changes in the status of a feed; a lasting trouble once a minute.</summary>
internal sealed class FeedJournal(CaptureScope scope, string feed)
{
    private readonly Dictionary<string, long> _warned = new(StringComparer.Ordinal);
    private StatusRecord? _last;

    public void Tell(StatusRecord status, DateTimeOffset now)
    {
        scope.Meters?.Show(FeedView.Of(feed, status, now));
        if (status.State != _last?.State && status.State is FeedState.Normal or FeedState.Stopped)
        {
            string state = FeedStateText.Of(status.State);
            scope.Log.FeedIs(feed, state, status.Checkpoint.Position);
        }

        if (_last is { Checkpoint.Snapshots.IsEmpty: false } && status.Checkpoint.Snapshots.IsEmpty)
        {
            scope.Log.SnapshotDone(feed);
        }

        Warn(status is { State: FeedState.Warning, Code: { } code, Reason: { } reason } ? new(code, reason) : null);
        Warn(LogExpiry.Of(status, now));
        _last = status;
    }

    public void Warn(Finding? trouble)
    {
        if (trouble is not null && !(_warned.TryGetValue(trouble.Code, out long at)
            && scope.Time.GetElapsedTime(at) < Limits.RetryLast))
        {
            _warned[trouble.Code] = scope.Time.GetTimestamp();
            scope.Log.FeedWarns(trouble.Code, feed, trouble.Reason);
        }
    }
}

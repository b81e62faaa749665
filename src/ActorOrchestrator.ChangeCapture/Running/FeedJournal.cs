using System.Collections.Concurrent;
using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Logs what changes in the status of a feed; a lasting trouble once a minute.</summary>
internal sealed class FeedJournal(CaptureScope scope, string feed)
{
    private const string SinkFailure = "sink";

    private readonly ConcurrentDictionary<string, long> _warned = new(StringComparer.Ordinal);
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
        bool isThrottled = status.Notes.Contains($"{StatusBoard.Throttling}", StringComparer.Ordinal);
        Warn(isThrottled ? StatusBoard.Throttling : null);
        Warn(LogExpiry.Of(status, now));
        _last = status;
    }

    public void Warn(Finding? trouble)
    {
        if (trouble is not null && IsDue(trouble.Code))
        {
            scope.Log.FeedWarns(trouble.Code, feed, trouble.Reason);
        }
    }

    /// <summary>The failure may be over before the next status, and a warning of a slow write must not hide its cause.
    /// Any thread may call it.</summary>
    public void SinkFailed(Finding why)
    {
        if (IsDue(SinkFailure))
        {
            _warned[why.Code] = scope.Time.GetTimestamp();
            scope.Log.FeedWarns(why.Code, feed, why.Reason);
        }
    }

    private bool IsDue(string subject)
    {
        if (_warned.TryGetValue(subject, out long at) && scope.Time.GetElapsedTime(at) < Limits.RetryLast)
        {
            return false;
        }

        _warned[subject] = scope.Time.GetTimestamp();
        return true;
    }
}

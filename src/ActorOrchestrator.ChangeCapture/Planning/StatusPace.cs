using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql.Positions;
using Google.Protobuf;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Decides whether the status of a feed is stored now, or held back by a <see cref="ProgressPace"/>. Pure.
/// </summary>
internal sealed class StatusPace
{
    private readonly ProgressPace _pace = new();
    private ByteString? _content;
    private TableDefinitions? _definitions;
    private string? _position;

    /// <param name="status">What is true now.</param>
    /// <param name="now">The wall clock.</param>
    /// <param name="elapsed">The monotonic clock.</param>
    /// <returns>What is to be stored; null for nothing.</returns>
    public StatusRecord? Due(StatusRecord status, DateTimeOffset now, TimeSpan elapsed)
    {
        // The times in a binlog are whole seconds.
        bool isCaughtUp = status.State is FeedState.Normal && !(now - status.BehindSince > 3 * Limits.StatusInterval);
        Cursor checkpoint = status.Checkpoint;
        ByteString content = StoredJson.Write(status with
        {
            Checkpoint = checkpoint with { Position = null, Proof = null, Ts = 0 },
            ResolvedTs = 0,
            BehindSince = null,
        });
        if (!isCaughtUp || content != _content || !ReferenceEquals(checkpoint.Definitions, _definitions))
        {
            _pace.OnActive(elapsed);
        }

        if (!string.Equals(checkpoint.Position, _position, StringComparison.Ordinal))
        {
            _pace.OnMoved(elapsed);
        }

        (_content, _definitions, _position) = (content, checkpoint.Definitions, checkpoint.Position);
        if (_pace.Delay(elapsed) > TimeSpan.Zero)
        {
            return null;
        }

        // Readers count the delay from that time, and would see one grow until the next write.
        _pace.OnStored(elapsed);
        return _pace.IsQuiet(elapsed) ? status with { BehindSince = null } : status;
    }
}

using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>Tells a row that has moved to another shard from a real duplicate.</summary>
/// <remarks>A row that was deleted on one server and then inserted on another collides if the insert is read first. The
/// source publishes its collision, and retries. Each other source answers when it has applied what its binlog had at
/// that time. The duplicate is real if it outlasts all answers. Two sources can collide at once, so a collision counts
/// as an answer too, and each source commits the transactions before its own.</remarks>
internal sealed class MovedRows(string source, TimeProvider time)
{
    public static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long the answers must stand. A source that has collided itself retries within this time.</summary>
    private static readonly TimeSpan Patience = 3 * RetryInterval;

    /// <summary>A server sends its binlog a moment after the commit, and dates it in whole seconds.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(1);

    private Dictionary<string, (long Timestamp, DateTimeOffset Time)> _heard = [with(StringComparer.Ordinal)];
    private (string Answers, long Since)? _settled;

    /// <summary>Of the row that has collided; null for none.</summary>
    public LogPosition? Position { get; private set; }

    /// <inheritdoc cref="ShardSourceRecord.Collision"/>
    public string? Collision { get; private set; }

    /// <inheritdoc cref="ShardSourceRecord.Answered"/>
    public ImmutableArray<string>? Answered { get; private set; }

    /// <summary>Notes a duplicate key.</summary>
    /// <returns>The sources that may still delete the other row; none if the duplicate is real.</returns>
    public string[] Collide(TableName target, LogPosition at, IReadOnlyDictionary<string, ShardSourceRecord> others)
    {
        KeyValuePair<string, ShardSourceRecord>[] writers =
            [.. others.Where(one => one.Value.Targets.Contains(target))];
        if (Position != at)
        {
            (Position, _settled) = (at, null);
            Collision = $"{source} {at.File}:{at.Offset} {time.GetUtcNow().ToUnixTimeMilliseconds()}";
        }

        string[] behind =
        [
            .. from writer in writers
               where writer.Value.Collision is null
                   && writer.Value.Answered?.Contains(Collision!, StringComparer.Ordinal) is not true
               select writer.Key,
        ];
        if (behind is not [])
        {
            _settled = null;
            return behind;
        }

        // This attempt may have begun before the last answer.
        string answers = string.Join('\n', writers.Select(writer => writer.Value.Collision));
        if (_settled is not { } settled || !settled.Answers.Is(answers))
        {
            _settled = settled = (answers, time.GetTimestamp());
        }

        return time.GetElapsedTime(settled.Since) < Patience ? [.. writers.Select(writer => writer.Key)] : [];
    }

    /// <summary>Takes note of a step that has succeeded.</summary>
    /// <param name="committed">The cursor of the checkpoint.</param>
    /// <param name="lastEventAt">The time of the last event that was read, in Unix milliseconds.</param>
    /// <param name="isAtEnd">Whether all that the binlog has is applied.</param>
    /// <param name="others">The other sources.</param>
    public void Advance(LogPosition? committed, long lastEventAt, bool isAtEnd, IEnumerable<ShardSourceRecord> others)
    {
        if (committed >= Position)
        {
            (Position, Collision) = (null, null);
        }

        _heard = others.Select(other => other.Collision).OfType<string>().ToDictionary(
            id => id, id => _heard.GetValueOrDefault(id, (time.GetTimestamp(), time.GetUtcNow())),
            StringComparer.Ordinal);
        ImmutableArray<string> answered =
        [
            .. from heard in _heard
               where Answered?.Contains(heard.Key, StringComparer.Ordinal) is true
                   || (isAtEnd && time.GetElapsedTime(heard.Value.Timestamp) >= Margin)
                   || lastEventAt > (heard.Value.Time + Margin).ToUnixTimeMilliseconds()
               select heard.Key,
        ];
        Answered = answered.IsEmpty ? null : answered;
    }
}

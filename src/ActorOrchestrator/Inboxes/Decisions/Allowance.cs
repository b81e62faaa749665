namespace ActorOrchestrator.Inboxes;

/// <summary>Estimates how much an inbox holds, or all of them, between two counts. Pure.</summary>
/// <remarks>Counting walks the keys, so a sender counts again only when it has used an eighth of the room that it saw.
/// One sender therefore never exceeds the limit, and up to eight together do so by at most a hundredth each.
/// </remarks>
internal sealed class Allowance
{
    private const int Shares = 8;

    // In the last hundredth, the shares would be so small that nearly every command pays for a count.
    private const int LastPart = 100;

    // So that a flood of refused commands does not become a flood of counts. A count takes etcd about half a
    // microsecond for each key.
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan PausePerKey = TimeSpan.FromMicroseconds(20);

    private long _spent;
    private TimeSpan? _countedAt;

    /// <summary>After which a slow sender counts again, to notice what others have added.</summary>
    public TimeSpan MaxAge { get; init; } = TimeSpan.FromMinutes(1);

    public long Counted { get; private set; }

    public long Estimate => Counted + _spent;

    public bool NeedsCount(int weight, long limit, TimeSpan now)
    {
        if (_countedAt is not { } countedAt)
        {
            return true;
        }

        long room = limit - Counted;
        bool isShareUsed = _spent + weight > room / Shares;
        return room <= limit / LastPart ? IsPauseOver(now) : isShareUsed || now - countedAt >= MaxAge;
    }

    public void OnCounted(long weight, TimeSpan now) => (Counted, _spent, _countedAt) = (weight, 0, now);

    public bool HasRoom(int weight, long limit) => Counted + _spent + weight <= limit;

    public void Spend(int weight) => _spent += weight;

    public bool IsPauseOver(TimeSpan now) =>
        _countedAt is not { } countedAt || (now - countedAt >= MinPause && now - countedAt >= PausePerKey * Counted);
}

using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Decides how large rounds are, and whether the link is fast enough for two at a time. Pure.</summary>
internal sealed class RoundPace(TimeSpan expiry)
{
    private const int LeastBytes = 4 << 10;
    private const int FirstBytes = 64 << 10;

    /// <summary>Schemas multiply the size of a batch, and each further round costs a round trip.</summary>
    private const int MostBytes = 4 * Limits.BatchBytes;

    /// <summary>One would prove nothing: the small last round of a batch is fast on any link.</summary>
    private const int FastRoundsBeforeOverlap = 8;

    private const int RoundsBetweenProbes = 100;

    /// <summary>Two such rounds still end within the time that one should take.</summary>
    private static readonly TimeSpan FastRound = Limits.StatusInterval / 2;

    private readonly Pace _window = new(LeastBytes, FirstBytes, MostBytes, expiry, new FixedCost());
    private int _roundsUntilOverlap;
    private int _roundsUntilProbe;

    public long Bytes => _window.Amount;

    public bool IsFast => _roundsUntilOverlap is 0;

    /// <param name="round">It has ended without a failure.</param>
    /// <param name="bytes">Of its messages that were sent.</param>
    /// <param name="time">From its beginning.</param>
    /// <param name="hadFollower">Whether the next round began before it ended.</param>
    /// <returns>Whether longer rounds are being tried, which needs larger batches too.</returns>
    public bool Answered(Round round, long bytes, TimeSpan time, bool hadFollower)
    {
        bool isSlow = time >= FastRound;
        _roundsUntilOverlap = isSlow ? FastRoundsBeforeOverlap : Math.Max(0, _roundsUntilOverlap - 1);
        _roundsUntilProbe = Math.Max(0, _roundsUntilProbe - 1);
        AnswerKind kind = round.Overlaps || hadFollower ? AnswerKind.Overlapped
            : isSlow && _roundsUntilProbe is 0 && round.IsSparse() ? AnswerKind.Sparse
            : AnswerKind.Plain;
        _window.Answered(bytes, time, kind);
        if (kind is AnswerKind.Sparse && time > _window.Target * 0.9)
        {
            // If long rounds pay, the fixed cost now shows it. Otherwise they are only closer to the expiry.
            _roundsUntilProbe = RoundsBetweenProbes;
        }

        return kind is AnswerKind.Sparse;
    }

    public void TimedOut(long bytes)
    {
        _roundsUntilOverlap = FastRoundsBeforeOverlap;
        _window.TimedOut(bytes);
    }
}

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Learns how much to hand over at a time, so that the answer comes in about a second. Pure.</summary>
/// <remarks>A receiver that is far away is slow for any amount, and less would only waste its time. So the target
/// is a few times its fastest answer, as far as the deadline allows.</remarks>
/// <param name="least">The amount below which an answer does not come sooner.</param>
/// <param name="first">The amount before the first answer.</param>
/// <param name="most">The largest amount.</param>
/// <param name="deadline">After this time an answer is no longer waited for.</param>
/// <param name="fixedCost">Null for a receiver whose fastest answer shows all of that cost.</param>
internal sealed class Pace(long least, long first, long most, TimeSpan deadline, FixedCost? fixedCost = null)
{
    private const int Growth = 4;

    /// <summary>A feed that stops still completes such a write if its link has become three times slower.</summary>
    private static readonly TimeSpan SparseTarget = Limits.LastWrite / 4;

    private TimeSpan? _fastest;
    private long _amount = first;
    private bool _wasSparse;

    /// <summary>Any thread may read it.</summary>
    public long Amount => Volatile.Read(ref _amount);

    /// <summary>How long an answer should take.</summary>
    public TimeSpan Target => LeastTime is var fastest && fastest >= deadline
        ? 2 * fastest
        : TimeSpan.FromTicks(Math.Min(
            Math.Max(LeastTarget.Ticks, 3 * fastest.Ticks), (fastest + deadline).Ticks / 2));

    private TimeSpan LeastTarget => _wasSparse ? SparseTarget : Limits.StatusInterval;

    // An estimate can be wrong, so it never moves the target close to the deadline.
    private TimeSpan LeastTime => TimeSpan.FromTicks(Math.Max(
        _fastest.GetValueOrDefault().Ticks, Math.Min(fixedCost?.Estimate.Ticks ?? 0, deadline.Ticks / 3)));

    public void Answered(long amount, TimeSpan time, AnswerKind kind = AnswerKind.Plain)
    {
        _wasSparse = kind is AnswerKind.Sparse;
        if (kind is AnswerKind.Overlapped)
        {
            fixedCost?.Reset();
        }
        else
        {
            fixedCost?.Answered(amount, time);
        }

        // The least amount shows what the way costs today, which may be more than it once did.
        TimeSpan own = kind is AnswerKind.Overlapped ? time / 2 : time;
        _fastest = amount <= least || !(own >= _fastest) ? own : _fastest;
        long fits = (long)(amount * (time * Growth <= Target ? Growth : Target / time));
        Set(time > Target ? Math.Min(Amount, fits) : Math.Max(Amount, fits));
    }

    public void TimedOut(long amount)
    {
        fixedCost?.Reset();
        Set(Math.Min(Amount, amount) / Growth);
    }

    private void Set(long amount) => Volatile.Write(ref _amount, Math.Clamp(amount, least, most));
}

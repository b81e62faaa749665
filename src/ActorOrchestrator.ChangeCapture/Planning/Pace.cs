namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Learns how much to hand over at a time, so that the answer comes in about a second. Pure.</summary>
/// <remarks>A receiver that is far away is slow for any amount, and less would only waste its time. So the target
/// is a few times its fastest answer, as far as the deadline allows.</remarks>
/// <param name="least">The amount below which an answer does not come sooner.</param>
/// <param name="first">The amount before the first answer.</param>
/// <param name="most">The largest amount.</param>
/// <param name="deadline">After this time an answer is no longer waited for.</param>
internal sealed class Pace(long least, long first, long most, TimeSpan deadline)
{
    private const int Growth = 4;

    private TimeSpan? _fastest;
    private long _amount = first;

    /// <summary>Any thread may read it.</summary>
    public long Amount => Volatile.Read(ref _amount);

    /// <summary>How long an answer should take.</summary>
    public TimeSpan Target => _fastest.GetValueOrDefault() is var fastest && fastest >= deadline
        ? 2 * fastest
        : TimeSpan.FromTicks(Math.Min(
            Math.Max(Limits.StatusInterval.Ticks, 3 * fastest.Ticks), (fastest + deadline).Ticks / 2));

    public void Answered(long amount, TimeSpan time)
    {
        // The least amount shows what the way costs today, which may be more than it once did.
        _fastest = amount <= least || !(time >= _fastest) ? time : _fastest;
        long fits = (long)(amount * (time * Growth <= Target ? Growth : Target / time));
        Volatile.Write(
            ref _amount, Math.Clamp(time > Target ? Math.Min(Amount, fits) : Math.Max(Amount, fits), least, most));
    }
}

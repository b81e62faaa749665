namespace ActorOrchestrator.Etcd.Watching;

/// <summary>What the server of one stream makes of requests for progress (W3).</summary>
/// <remarks>
/// Not thread-safe. etcd's gRPC proxy answers none. Who waits for an answer gets the member's status in its place,
/// until a first answer has shown that the server has them: from then on a missing one means something.
/// </remarks>
internal sealed class StreamProgress
{
    private bool _isStatusKnown;
    private bool _isEverAnswered;
    private int _missed;

    /// <summary>Whether the member sends progress in the order of events.</summary>
    public bool IsSafe { get; private set; }

    /// <summary>Requests whose answers may still come.</summary>
    public int InFlight { get; private set; }

    /// <summary>Whether another request makes sense.</summary>
    public bool MayAsk => _isEverAnswered || _missed < Limits.ProgressTries;

    /// <summary>Whether progress was asked for, and no request has ever been answered.</summary>
    public bool IsMissing => !_isEverAnswered && InFlight > 0;

    /// <summary>Whether the member's status would say something new.</summary>
    public bool NeedsStatus => !_isStatusKnown || IsMissing;

    /// <summary>A request is sent.</summary>
    public void Asked() => InFlight = Math.Min(InFlight + 1, Limits.ProgressInFlight);

    /// <summary>One was answered.</summary>
    public void Answered()
    {
        InFlight = Math.Max(0, InFlight - 1);
        _isEverAnswered = true;
    }

    /// <summary>The member tells its status only to root. etcd does so in 3.4.42, 3.5.28 and 3.6.0 at the earliest, and
    /// all those releases send progress in the order of events.</summary>
    public void StatusRefused()
    {
        IsSafe = true;
        _isStatusKnown = true;
    }

    /// <summary>The member told its status.</summary>
    /// <param name="isSafe">Whether its version sends progress in the order of events.</param>
    public void StatusCame(bool isSafe)
    {
        (IsSafe, _isStatusKnown) = (isSafe, true);
        _missed += IsMissing ? 1 : 0;
    }
}

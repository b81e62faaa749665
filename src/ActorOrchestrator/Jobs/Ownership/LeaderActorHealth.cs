using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Decides whether this process reports that a leader actor keeps failing here.</summary>
/// <remarks>The report outlasts the leadership term, so that the leadership comes to rest if the actor fails
/// everywhere. A follower cannot see that the cause is gone, so its report expires, with exponential backoff.</remarks>
internal sealed class LeaderActorHealth(JobHost host, Activation activation, OtherMembers members)
{
    private const int FailuresBeforeMove = 3;

    private static readonly TimeSpan GoodRun = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan FirstExpiry = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan MaxExpiry = TimeSpan.FromHours(6);

    private readonly string _timer = $"#health {activation.Address}";
    private bool _isOnTrial;
    private int _expiries;

    public void OnTermBegun(Action onChanged)
    {
        _isOnTrial = true;
        host.After(_timer, GoodRun, () =>
        {
            _isOnTrial = false;
            onChanged();
        });
    }

    /// <summary>Called only during a term, because stopping the actor resets its count of failures.</summary>
    public void Update()
    {
        if (activation.Failures.Consecutive >= FailuresBeforeMove)
        {
            members.ReportLeaderActor(activation.Address, isFailing: true);
        }
        else if (activation.Failures.Consecutive == 0 && !_isOnTrial)
        {
            _expiries = 0;
            members.ReportLeaderActor(activation.Address, isFailing: false);
        }
    }

    public void OnTermEnded() => host.After(_timer, Backoff.Doubled(FirstExpiry, MaxExpiry, _expiries), () =>
    {
        if (members.ReportLeaderActor(activation.Address, isFailing: false))
        {
            _expiries++;
        }
    });
}

namespace ActorOrchestrator.Monitoring;

/// <summary>Decides when alerts begin and end. Pure.</summary>
/// <remarks>Every start and every move passes through a state that is an alert, such as a feed that is connecting. So
/// an alert is raised when two polls in a row have it. Its text may hold a duration, and is no part of its identity.
/// </remarks>
internal sealed class AlertBook
{
    private ImmutableArray<Alert> _seen = [];

    /// <summary>The worst first.</summary>
    public ImmutableArray<Alert> Raised { get; private set; } = [];

    public static (Severity, Area, string, string?) IdOf(Alert alert) =>
        (alert.Severity, alert.Area, alert.Subject, alert.Code);

    public (Alert[] Begun, Alert[] Ended) Take(ImmutableArray<Alert> found)
    {
        ImmutableArray<Alert> before = Raised;
        Raised = [.. found.IntersectBy(_seen.Select(IdOf), IdOf)];
        _seen = found;
        return ([.. Raised.ExceptBy(before.Select(IdOf), IdOf)], [.. before.ExceptBy(Raised.Select(IdOf), IdOf)]);
    }
}

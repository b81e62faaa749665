namespace ActorOrchestrator.Cli.Nodes;

/// <summary>Decides when alerts begin and end. Pure.</summary>
/// <remarks>Every start and every move passes through a state that is an alert, such as a feed that is connecting. So
/// an alert is raised when two polls in a row have it. Its text may hold a duration, and is no part of its identity.
/// </remarks>
internal sealed class AlertBook
{
    private ImmutableArray<Concern> _seen = [];

    /// <summary>The worst first.</summary>
    public ImmutableArray<Concern> Raised { get; private set; } = [];

    public static (Severity, Area, string, string?) IdOf(Concern alert) =>
        (alert.Severity, alert.Area, alert.Subject, alert.Code);

    public (Concern[] Begun, Concern[] Ended) Take(ImmutableArray<Concern> found)
    {
        ImmutableArray<Concern> before = Raised;
        Raised = [.. found.IntersectBy(_seen.Select(IdOf), IdOf)];
        _seen = found;
        return ([.. Raised.ExceptBy(before.Select(IdOf), IdOf)], [.. before.ExceptBy(Raised.Select(IdOf), IdOf)]);
    }
}

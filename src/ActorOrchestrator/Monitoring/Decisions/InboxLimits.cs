using static System.FormattableString;

namespace ActorOrchestrator.Monitoring;

/// <summary>The limits at which inboxes refuse messages, and the alerts at four fifths of them. Pure.</summary>
/// <param name="Total">See <see cref="AdvancedOrchestratorOptions.TotalInboxLimit"/>.</param>
/// <param name="Kinds">The <see cref="JobOptions.InboxLimit"/> of each kind that does not have the default.</param>
internal sealed record InboxLimits(int Total, IReadOnlyDictionary<string, int> Kinds)
{
    public const string InboxCode = "AO-JOB-0335";
    public const string TotalCode = "AO-JOB-0336";

    private static readonly int DefaultOfKind = new JobOptions().InboxLimit;

    public static InboxLimits Default { get; } = Of(new OrchestratorOptions());

    public static InboxLimits Of(OrchestratorOptions options) => new(
        options.Advanced.TotalInboxLimit,
        options.Jobs
            .Where(kind => kind.Options.InboxLimit != (kind.Entities is null ? DefaultOfKind : Limits.EntityBacklog))
            .ToImmutableSortedDictionary(kind => kind.Name, kind => kind.Options.InboxLimit, StringComparer.Ordinal));

    public bool IsNearlyFull(InboxStatus inbox) => IsNear(inbox.Weight, LimitOf(inbox));

    /// <summary>At most one alert for each kind, and one for the total.</summary>
    public IEnumerable<Alert> AlertsOf(IEnumerable<InboxStatus> nearlyFull, long totalWeight)
    {
        if (IsNear(totalWeight, Total))
        {
            string text = $"All inboxes together are at {Share(totalWeight, Total)} (TotalInboxLimit). At the limit, "
                + "jobs that are paused or behind take nothing, and others at most 20 reminders. "
                + "Run `ao inbox list`, or raise the limit.";
            yield return new Alert(Severity.Warning, Area.Job, "inboxes", text) { Code = TotalCode };
        }

        foreach (InboxStatus[] ofKind in InboxAlerts.ByKind(nearlyFull))
        {
            yield return AlertOf(ofKind);
        }
    }

    public static bool IsNear(long weight, long limit) => weight * 5 >= limit * 4;

    public static string Share(long weight, long limit) => Invariant($"{weight:N0} of {limit:N0}");

    private int LimitOf(InboxStatus inbox) => Kinds.GetValueOrDefault(inbox.Kind, DefaultOfKind);

    private Alert AlertOf(InboxStatus[] inboxes)
    {
        InboxStatus worst = inboxes.MaxBy(inbox => inbox.Weight)!;
        string which = inboxes.Length == 1
            ? "The inbox is"
            : $"The inboxes of {ListText.CountOf(inboxes.Length, "job")} are nearly full. That of {worst.Id} is";
        string text = $"{which} at {Share(worst.Weight, LimitOf(worst))} (JobOptions.InboxLimit). At the limit, "
            + "new commands and reminders are refused. Run `ao inbox show`, or raise the limit.";
        return new Alert(Severity.Warning, Area.Job, InboxAlerts.SubjectOf(inboxes), text) { Code = InboxCode };
    }
}

using static ActorOrchestrator.ListText;

namespace ActorOrchestrator.Monitoring;

/// <summary>Judges the inboxes of jobs. Pure.</summary>
internal static class InboxAlerts
{
    public const string FailingCode = "AO-JOB-0331";
    public const string DeadLetterCode = "AO-JOB-0332";
    public const string LateCode = "AO-JOB-0333";

    // A shorter failure needs nobody's attention.
    private static readonly TimeSpan LongFailure = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LongWait = TimeSpan.FromMinutes(5);

    /// <summary>At most three alerts for each kind, so that a thousand inboxes do not hide all other alerts.</summary>
    /// <param name="inboxes">Those that hold something.</param>
    /// <param name="asOf">The last time at which the inboxes are known to have held that.</param>
    /// <param name="shouldRun">Whether the job of an inbox is expected to receive.</param>
    public static IEnumerable<Alert> Of(
        ImmutableArray<InboxStatus> inboxes, DateTimeOffset asOf, Func<InboxStatus, bool> shouldRun)
    {
        IEnumerable<Alert> deadLetters = inboxes.Where(inbox => inbox.DeadLetters > 0)
            .GroupBy(inbox => inbox.Kind, StringComparer.Ordinal).Select(kind => DeadLettersOf([.. kind]));
        IEnumerable<Alert> failing = inboxes.Where(inbox => IsFailing(inbox) && shouldRun(inbox))
            .GroupBy(inbox => inbox.Kind, StringComparer.Ordinal).Select(kind => FailingOf([.. kind]));
        IEnumerable<Alert> late = inboxes
            .Where(inbox => asOf - WaitingSince(inbox) >= LongWait && !IsFailing(inbox) && shouldRun(inbox))
            .GroupBy(inbox => inbox.Kind, StringComparer.Ordinal).Select(kind => LateOf([.. kind]));
        return deadLetters.Concat(failing).Concat(late);

        bool IsFailing(InboxStatus inbox) => asOf - inbox.FailingSince >= LongFailure;
    }

    /// <summary>A tally for each kind, also without an inbox, so that a gauge returns to zero.</summary>
    public static IEnumerable<InboxTally> TalliesOf(
        IEnumerable<string> kinds, ImmutableArray<InboxStatus> inboxes, DateTimeOffset asOf)
    {
        ILookup<string, InboxStatus> byKind = inboxes.ToLookup(inbox => inbox.Kind, StringComparer.Ordinal);
        foreach (string kind in kinds)
        {
            IEnumerable<InboxStatus> same = byKind[kind];

            // The sender's clock may be ahead.
            DateTimeOffset? oldest = same.Min(inbox => inbox.OldestCommandAt);
            TimeSpan age = oldest < asOf ? asOf - oldest.Value : TimeSpan.Zero;
            yield return new InboxTally(
                kind, same.Sum(inbox => inbox.Commands), same.Sum(inbox => inbox.Reminders),
                same.Sum(inbox => inbox.DeadLetters), age);
        }
    }

    private static DateTimeOffset? WaitingSince(InboxStatus inbox) =>
        new[] { inbox.OldestCommandAt, inbox.NextReminderAt }.Min();

    private static Alert DeadLettersOf(InboxStatus[] inboxes)
    {
        InboxStatus first = inboxes[0];
        string letters = CountOf(inboxes.Sum(inbox => inbox.DeadLetters), "dead letter");
        string text = inboxes.Length == 1
            ? $"The job has {letters}. Run `ao inbox show`, then retry or discard."
            : $"{CountOf(inboxes.Length, "job")}, such as {first.Id}, have {letters}. Run `ao inbox list`.";
        return new Alert(Severity.Error, Area.Job, SubjectOf(inboxes), text) { Code = DeadLetterCode };
    }

    private static Alert FailingOf(InboxStatus[] inboxes)
    {
        InboxStatus worst = inboxes.MinBy(inbox => inbox.FailingSince)!;
        string text = inboxes.Length == 1
            ? $"A delivery keeps failing, and is retried: {worst.LastError}"
            : $"Deliveries keep failing in {CountOf(inboxes.Length, "job")}, such as {worst.Id}: {worst.LastError}";
        return new Alert(Severity.Error, Area.Job, SubjectOf(inboxes), text)
        {
            Code = FailingCode,
            Since = worst.FailingSince,
        };
    }

    private static Alert LateOf(InboxStatus[] inboxes)
    {
        InboxStatus worst = inboxes.MinBy(WaitingSince)!;
        DateTimeOffset? since = WaitingSince(worst);
        string what = since == worst.OldestCommandAt ? "A command has waited" : "A reminder has been due";
        string minutes = CountOf((long)LongWait.TotalMinutes, "minute");
        string text = inboxes.Length == 1
            ? $"{what} for over {minutes}. Run `ao inbox show`."
            : $"Commands or reminders have waited for over {minutes} in {CountOf(inboxes.Length, "job")}, such as "
                + $"{worst.Id}. Run `ao inbox list`.";
        return new Alert(Severity.Warning, Area.Job, SubjectOf(inboxes), text) { Code = LateCode, Since = since };
    }

    private static string SubjectOf(InboxStatus[] inboxes) =>
        inboxes is [var only] ? $"{only.Kind}/{only.Id}" : inboxes[0].Kind;
}

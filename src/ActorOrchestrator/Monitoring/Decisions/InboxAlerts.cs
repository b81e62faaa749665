using static ActorOrchestrator.ListText;

namespace ActorOrchestrator.Monitoring;

/// <summary>Judges the inboxes of jobs. Pure.</summary>
internal static class InboxAlerts
{
    public const string FailingCode = "AO-JOB-0331";
    public const string DeadLetterCode = "AO-JOB-0332";
    public const string LateCode = "AO-JOB-0333";

    // A shorter failure needs nobody's attention.
    public static readonly TimeSpan LongFailure = TimeSpan.FromMinutes(1);
    public static readonly TimeSpan LongWait = TimeSpan.FromMinutes(5);

    /// <summary>At most three alerts for each kind, so that a thousand inboxes do not hide all other alerts.</summary>
    public static IEnumerable<Alert> Of(
        IReadOnlyList<(InboxStatus Inbox, bool ShouldReceive)> inboxes, DateTimeOffset now)
    {
        InboxStatus[] receiving = [.. inboxes.Where(one => one.ShouldReceive).Select(one => one.Inbox)];
        return
        [
            .. ByKind(inboxes.Select(one => one.Inbox).Where(inbox => inbox.DeadLetters > 0)).Select(DeadLettersOf),
            .. ByKind(receiving.Where(inbox => IsFailing(inbox, now))).Select(FailingOf),
            .. ByKind(receiving.Where(inbox => IsLate(inbox, now) && !IsFailing(inbox, now))).Select(LateOf),
        ];
    }

    public static bool HasAlert(InboxStatus inbox, bool shouldReceive, DateTimeOffset now) =>
        inbox.DeadLetters > 0 || (shouldReceive && (IsFailing(inbox, now) || IsLate(inbox, now)));

    public static IEnumerable<InboxStatus[]> ByKind(IEnumerable<InboxStatus> inboxes) =>
        inboxes.GroupBy(inbox => inbox.Kind, StringComparer.Ordinal).Select(kind => kind.ToArray());

    public static string SubjectOf(InboxStatus[] inboxes) =>
        inboxes is [var only] ? $"{only.Kind}/{only.Id}" : inboxes[0].Kind;

    public static DateTimeOffset? Earlier(DateTimeOffset? one, DateTimeOffset? other) =>
        one is null || other < one ? other : one;

    private static bool IsFailing(InboxStatus inbox, DateTimeOffset now) => now - inbox.FailingSince >= LongFailure;

    private static bool IsLate(InboxStatus inbox, DateTimeOffset now) => now - WaitingSince(inbox) >= LongWait;

    private static DateTimeOffset? WaitingSince(InboxStatus inbox) =>
        Earlier(inbox.OldestCommandAt, inbox.NextReminderAt);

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
            ? $"A delivery keeps failing, and later ones wait: {worst.LastError}"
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
}

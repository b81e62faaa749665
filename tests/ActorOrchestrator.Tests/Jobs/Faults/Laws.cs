namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>What jobs promise, as checks of a history. Pure. Each law returns the lines that break it.</summary>
internal static class Laws
{
    private static readonly ImmutableArray<Func<History, IEnumerable<Entry>>> All =
    [
        TokensGrowWithEachOwner,
        OneInstanceHoldsAJob,
        OnlyAFrozenProcessIsRefused,
        OnlyAFrozenProcessOverlaps,
        NoSavedStepIsLost,
        NoStepIsSkipped,
        AnOrderlyStopRepeatsNoStep,
        NoMessageComesTwice,
        MessagesKeepTheirOrder,
        NotDeliveredIsTrue,
        AnAnswerFollowsADelivery,
    ];

    public static IEnumerable<(string Law, Entry Line)> BrokenBy(History history) =>
        All.SelectMany(law => law(history).Select(line => (law.Method.Name, line)));

    /// <summary>The jobs that have done no step while they were held.</summary>
    public static IEnumerable<string> NotRunning(IEnumerable<Entry> entries, IEnumerable<string> jobs) => jobs.Except(
        entries.Where(entry => entry is { Act: Act.Wrote, IsHeld: true }).Select(entry => entry.Job),
        StringComparer.Ordinal);

    private static IEnumerable<Entry> TokensGrowWithEachOwner(History history) =>
        from job in history.Jobs
        from pair in Pairs(job.Where(entry => entry.IsHeld).DistinctBy(entry => (entry.Process, entry.Instance)))
        where pair.Next.Token < pair.One.Token || (pair.Next.Token == pair.One.Token
            && !pair.Next.Process.Equals(pair.One.Process, StringComparison.Ordinal))
        select pair.Next;

    // IsHeld answers from the clock, so being frozen is no excuse here.
    private static IEnumerable<Entry> OneInstanceHoldsAJob(History history) =>
        from job in history.Jobs
        from pair in Pairs(job.Where(entry => entry.IsHeld).GroupBy(entry => (entry.Process, entry.Instance)))
        where pair.One.Last().At > pair.Next.First().At
        select pair.One.Last();

    private static IEnumerable<Entry> OnlyAFrozenProcessIsRefused(History history) =>
        history.RefusedWrites().Where(write => write.Late.IsHeld || !history.WasFrozen(write))
            .Select(write => write.Late);

    private static IEnumerable<Entry> OnlyAFrozenProcessOverlaps(History history) =>
        history.Overlaps().Where(overlap => !history.WasFrozen(overlap)).Select(overlap => overlap.Late);

    private static IEnumerable<Entry> NoSavedStepIsLost(History history) =>
        AfterEarlierInstances(history, Act.Saved, (entry, saved) => entry.Act is Act.Started && entry.Number < saved);

    private static IEnumerable<Entry> NoStepIsSkipped(History history) =>
        AfterEarlierInstances(history, Act.Wrote, (entry, done) => entry.Act is Act.Started && entry.Number > done);

    private static IEnumerable<Entry> AnOrderlyStopRepeatsNoStep(History history) => AfterEarlierInstances(
        history, Act.StoppedInOrder, (entry, last) => entry.Act is Act.Wrote && entry.Number <= last);

    private static IEnumerable<Entry> NoMessageComesTwice(History history) =>
        history.Of(Act.Received).GroupBy(MessageOf).SelectMany(copies => copies.Skip(1));

    // By instance, not by time: a frozen actor finds in its mailbox what was delivered before its successor started.
    private static IEnumerable<Entry> MessagesKeepTheirOrder(History history) =>
        from job in history.Jobs
        from sender in History.InstancesOf(job).SelectMany(instance => instance)
            .Where(entry => entry.Act is Act.Received).GroupBy(entry => entry.Sender, StringComparer.Ordinal)
        from pair in Pairs(sender)
        where pair.Next.Number < pair.One.Number
        select pair.Next;

    private static IEnumerable<Entry> NotDeliveredIsTrue(History history) =>
        history.Of(Act.NotDelivered).IntersectBy(history.Of(Act.Received).Select(MessageOf), MessageOf);

    private static IEnumerable<Entry> AnAnswerFollowsADelivery(History history) =>
        history.Of(Act.Answered).ExceptBy(history.Of(Act.Received).Select(MessageOf), MessageOf);

    /// <summary>Judges each line by the highest step at which an earlier instance of its job did something.</summary>
    private static IEnumerable<Entry> AfterEarlierInstances(History history, Act act, Func<Entry, long, bool> isWrong)
    {
        foreach (IGrouping<string, Entry> job in history.Jobs)
        {
            long highest = 0;
            foreach (Entry[] instance in History.InstancesOf(job))
            {
                if (Array.Find(instance, entry => isWrong(entry, highest)) is { } wrong)
                {
                    yield return wrong;
                }

                highest = instance.Where(entry => entry.Act == act).Select(entry => entry.Number).Append(highest).Max();
            }
        }
    }

    private static (string Sender, string Job, long Number) MessageOf(Entry entry) =>
        (entry.Act is Act.Received ? entry.Sender : entry.Process, entry.Job, entry.Number);

    private static IEnumerable<(T One, T Next)> Pairs<T>(IEnumerable<T> items)
    {
        T[] all = [.. items];
        return all.Zip(all.Skip(1));
    }
}

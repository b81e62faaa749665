namespace ActorOrchestrator.Tests.Jobs.Faults;

internal enum FaultKind
{
    Kill,
    LongFreeze,
    ShortFreeze,
    Terminate,
    CutLink,
    EtcdAway,
    RollingDeploy,
}

/// <param name="Kind">What happens.</param>
/// <param name="Target">It happens to the process that runs this job.</param>
/// <param name="Variant">Chooses among the ways in which it can happen.</param>
/// <param name="After">The pause before it, so that some faults meet jobs that are being moved for balance.</param>
internal sealed record Fault(FaultKind Kind, string Target, int Variant, TimeSpan After)
{
    /// <summary>Rounds with one fault of each kind, in a random order.</summary>
    public static IEnumerable<Fault> Plan(int seed, int count)
    {
        var random = new Random(seed);
        FaultKind[] kinds = Enum.GetValues<FaultKind>();
        for (int index = 0; index < count; index++)
        {
            if (index % kinds.Length == 0)
            {
                random.Shuffle(kinds);
            }

            string target = random.Next(3) == 0
                ? WitnessedService.Singleton
                : WitnessedService.Jobs[random.Next(WitnessedService.Jobs.Length)];

            // The first round is all that most runs have, and does without pauses.
            var after = TimeSpan.FromMilliseconds(index < kinds.Length ? 0 : random.Next(2_500));
            yield return new Fault(kinds[index % kinds.Length], target, random.Next(), after);
        }
    }
}

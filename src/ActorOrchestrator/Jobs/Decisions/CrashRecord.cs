using System.Text.Json.Serialization;

namespace ActorOrchestrator.Jobs;

/// <summary>What is known about a job's part in the crashes of the processes that ran it. Pure.</summary>
/// <remarks>
/// A crash does not say which job caused it. So after two crashes in a row the jobs start in groups, one after the
/// other, and the record of each job says whether its group had just started. The group of a crash is divided again,
/// until one job is left. That job is quarantined after a second crash that followed its start. Before that last
/// test, all other jobs run for longer than the earlier process lived, so any other cause would have shown first.
/// </remarks>
/// <param name="Crashes">Consecutive owners that ended without releasing the job.</param>
/// <param name="Probation">Its place in the search.</param>
/// <param name="Strikes">Crashes that happened while it was the only job on probation.</param>
/// <param name="Seconds">When its last probation was to end, counted from the start of the search in that process.
/// </param>
internal sealed record CrashRecord(
    int Crashes = 0, Probation Probation = Probation.None, int Strikes = 0, double Seconds = 0)
{
    // One crash is an ordinary failover, which must not be delayed.
    public const int CrashesBeforeSearch = 2;

    private const int StrikesBeforeQuarantine = 2;

    /// <summary>How many of the crashes were followed by a run that was too long for the search to explain.</summary>
    public int Outlived { get; init; }

    /// <summary>The crashes that count for the search.</summary>
    [JsonIgnore]
    public int Recent => Crashes - Outlived;

    [JsonIgnore]
    public bool IsWaiting => Probation is Probation.Waiting or Probation.Suspect;

    [JsonIgnore]
    public bool IsGuilty => Strikes >= StrikesBeforeQuarantine;

    /// <summary>The record for a new owner.</summary>
    /// <param name="before">What the previous owner has left.</param>
    /// <param name="hasCrashed">Whether that owner ended without releasing the job.</param>
    public static CrashRecord? ForNextOwner(CrashRecord? before, bool hasCrashed)
    {
        if (!hasCrashed)
        {
            // An unfinished probation continues, or each deploy and each move would begin the search again.
            return before?.Probation switch
            {
                null or Probation.None => null,
                Probation.InGroup or Probation.Alone => before with { Probation = Probation.Waiting },
                _ => before,
            };
        }

        before ??= new CrashRecord();
        CrashRecord next = before with { Crashes = before.Crashes + 1 };
        return before.Probation switch
        {
            Probation.Alone => next with { Probation = Probation.Suspect, Strikes = before.Strikes + 1 },
            Probation.InGroup => next with { Probation = Probation.Suspect },
            _ => next with
            {
                Probation = next.Recent >= CrashesBeforeSearch ? Probation.Waiting : Probation.None,
                Strikes = 0,
                Seconds = 0,
            },
        };
    }

    /// <summary>The next crash is an ordinary failover again, unless the job is still being tested.</summary>
    public CrashRecord AfterLongRun() => Probation is Probation.None ? this with { Outlived = Crashes } : this;

    /// <summary>The record of a quarantined job: if it is resumed, one more crash quarantines it again.</summary>
    public CrashRecord InQuarantine() => this with { Strikes = StrikesBeforeQuarantine - 1, Seconds = 0 };
}

/// <summary>A job's place in the search for the cause of crashes. The numbers are stored.</summary>
internal enum Probation
{
    /// <summary>It runs normally.</summary>
    None = 0,

    /// <summary>It waits for its turn.</summary>
    Waiting = 1,

    /// <summary>It waits for its turn, and the last crash happened during its probation.</summary>
    Suspect = 2,

    /// <summary>It has just started, together with other jobs.</summary>
    InGroup = 3,

    /// <summary>It is the only job that has just started.</summary>
    Alone = 4,
}

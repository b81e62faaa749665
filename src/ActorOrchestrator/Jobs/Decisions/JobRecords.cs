using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Jobs;

/// <summary>What is wanted of a job. Any process writes it.</summary>
internal sealed record JobSpec(
    int Version = JobSpec.Format, int Weight = 1, string[]? Needs = null, string? Pin = null, bool Paused = false,
    bool Finished = false, bool Deleted = false)
{
    public const int Format = 1;

    /// <summary>One line of JSON, then the value as the user's codec made it.</summary>
    public static ICodec<JobSpec> Codec { get; } = new SpecCodec();

    [JsonIgnore]
    public ByteString Value { get; init; } = ByteString.Empty;

    /// <summary>Why it has failed for good. It is then paused too, which is what release 0.3.0 sees.</summary>
    public string? Failed { get; init; }

    /// <summary>Whether it has failed because it crashes its process.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Quarantined { get; init; }

    /// <summary>When the leader deletes it, if it has finished.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>Counts the requests for a restart.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Generation { get; init; }

    [JsonIgnore]
    public bool ShouldRun => !Paused && !Finished && !Deleted;

    /// <summary>The spec without the marks of an end. A pause by hand stays.</summary>
    public JobSpec Reopened() => this with
    {
        Paused = Paused && Failed is null,
        Finished = false,
        Failed = null,
        Quarantined = false,
        ExpiresAt = null,
    };

    private sealed class SpecCodec : ICodec<JobSpec>
    {
        public void Write(JobSpec value, IBufferWriter<byte> to)
        {
            to.Write(JsonSerializer.SerializeToUtf8Bytes(value, JobJson.Default.JobSpec));
            to.Write("\n"u8);
            to.Write(value.Value.Span);
        }

        public JobSpec Read(ReadOnlySpan<byte> from)
        {
            int end = from.IndexOf((byte)'\n');
            JobSpec? spec = end < 0 ? null : JsonSerializer.Deserialize(from[..end], JobJson.Default.JobSpec);
            return spec switch
            {
                null or { Weight: < 1 } => throw new FormatException("It is not a job."),
                { Version: not Format } => throw new FormatException(
                    $"It has format {spec.Version}, and this release reads {Format}."),
                _ => spec with { Value = ByteString.CopyFrom(from[(end + 1)..]) },
            };
        }
    }
}

/// <summary>The value of a schedule's job.</summary>
/// <param name="Name">Of the schedule.</param>
/// <param name="Build">The <see cref="Offer.Build"/> that has declared it last, so a deploy ends a quarantine.</param>
internal sealed record ScheduleValue(string Name, string? Build);

/// <summary>What a member offers to the jobs of one kind.</summary>
internal sealed record KindOffer(int Capacity, string[] Labels)
{
    /// <summary>Whether its running jobs must not be moved for balance.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NoBalancing { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public Fitness Fitness { get; init; }

    /// <summary>Set for entities, so the leader knows that the jobs are partitions. Without it, release 0.6.0 declines
    /// all direct calls to the kind, and keeps a key for the id of each call.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RemembersIds { get; init; }
}

/// <summary>Whether a member can run the jobs of a kind, by its own experience. The numbers are stored.</summary>
internal enum Fitness
{
    Fit = 0,

    /// <summary>It gets only jobs that no other member takes.</summary>
    Unfit = 1,

    /// <summary>It gets one job, to find out whether it has recovered.</summary>
    OnTrial = 2,
}

/// <summary>Where the leader wants a job. It is a wish: only the claim keeps a job from running twice.</summary>
/// <param name="Revision">Of the job's spec, so that the member learns of its changes.</param>
/// <param name="Why">For people.</param>
/// <param name="Hops">How often in a row it has had to leave a member.</param>
/// <param name="At">When it was last moved.</param>
internal sealed record Assignment(long Revision, string Why, int Hops, DateTimeOffset At)
{
    /// <summary>The members on which it has failed, by the create revisions of their offers. So a process that is
    /// restarted under the same name gets a new chance.</summary>
    public long[]? FailedOn { get; init; }

    /// <summary>Whether it is a partition that another member held. Its next owner then reports when it has opened; see
    /// <see cref="Claim.IsOpening"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsHandover { get; init; }

    /// <summary>Of a wait: release 0.4.0 took the schedule for removed. Declared so that a rewrite clears it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRemoved { get; init; }
}

/// <summary>Who holds a job, under its session. The key's create revision is the fencing token.</summary>
internal sealed record Claim(string Member, DateTimeOffset Since, string Why)
{
    /// <summary>Whether the job keeps failing on this member, and should be tried on another.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFailing { get; init; }

    /// <summary>Whether a move for balance would lose work, or disturb the search for the cause of a crash.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsImmovable { get; init; }

    /// <summary>Whether it is a partition that was handed over, and serves no calls yet. Further partitions wait for
    /// it; see <see cref="PartitionMoves"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOpening { get; init; }

    /// <summary>The lease of the owner's session, if the claim lies under another one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long? Session { get; init; }
}

/// <summary>The failures of a job. Its holder writes this.</summary>
/// <param name="Token">Of that holder: <paramref name="NextTry"/> and <paramref name="Stuck"/> end with its claim.
/// </param>
/// <param name="Restarts">On all members.</param>
/// <param name="Error">The last one.</param>
/// <param name="FailedAt">When that was.</param>
/// <param name="NextTry">Null unless it waits for a restart.</param>
/// <param name="Stuck">Whether it does not end.</param>
internal sealed record JobReport(
    long Token = 0, long Restarts = 0, string? Error = null, DateTimeOffset? FailedAt = null,
    DateTimeOffset? NextTry = null, bool Stuck = false)
{
    /// <summary>Shared by all jobs that have nothing to report.</summary>
    public static JobReport Empty { get; } = new();

    /// <summary>The failures that count towards <see cref="JobOptions.MaxAttempts"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Attempts { get; init; }

    public DateTimeOffset? SavedAt { get; init; }

    public CrashRecord? Crash { get; init; }

    /// <summary>When the consecutive failures of this holder began.</summary>
    public DateTimeOffset? FailingSince { get; init; }

    /// <summary>Counts all failures, also those without a restart. It numbers the stored attempts.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Failures { get; init; }

    /// <summary>The <see cref="JobSpec.Generation"/> of the instance that was started last.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Generation { get; init; }

    /// <summary>Set while a delivery of this holder takes long.</summary>
    public RunningDelivery? Delivery { get; init; }
}

/// <summary>The stored forms of jobs.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(JobSpec))]
[JsonSerializable(typeof(Offer))]
[JsonSerializable(typeof(ScheduleValue))]
[JsonSerializable(typeof(Assignment))]
[JsonSerializable(typeof(Claim))]
[JsonSerializable(typeof(JobReport))]
[JsonSerializable(typeof(FailedAttempt))]
[JsonSerializable(typeof(ExceptionChain))]
internal sealed partial class JobJson : JsonSerializerContext;

using System.Buffers;
using System.Text.Json.Serialization;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Schedules;

/// <summary>The checkpoint of a schedule's job.</summary>
/// <param name="Version">Of the format.</param>
/// <param name="Expression">As its last owner had it.</param>
/// <param name="TimeZone">Of the expression.</param>
/// <param name="HandledUntil">No occurrence up to this time begins any more. It never decreases, so a clock that is set
/// back repeats nothing.</param>
/// <param name="NextRunAt">The first occurrence that has neither begun nor been skipped.</param>
internal sealed record ScheduleState(
    int Version, string Expression, string TimeZone, DateTimeOffset HandledUntil, DateTimeOffset NextRunAt)
{
    public const int Format = 1;

    public static ICodec<ScheduleState> Codec { get; } = new VersionedCodec();

    /// <summary>The run that has begun and not ended; null if there is none.</summary>
    public OpenRun? Run { get; init; }

    /// <summary>Occurrences up to this time wait behind a run, and so do not count as missed.</summary>
    public DateTimeOffset? QueuedUntil { get; init; }

    /// <summary>Set while occurrences of a replaced expression are still due.</summary>
    public FormerExpression? Former { get; init; }

    /// <summary>Failed runs that are repeated on request, before the next occurrence; null if there are none.</summary>
    public OpenRun[]? Reopened { get; init; }

    /// <summary>Null if the outbox is empty.</summary>
    public OutboxSummary? Outbox { get; init; }

    /// <summary>The exceptions of the last attempt that has ended, with their frames; null if it has succeeded.
    /// </summary>
    public string? StackTrace { get; init; }

    /// <summary>Newest first.</summary>
    public ScheduleRunRecord[] History { get; init; } = [];

    /// <summary>Whether an attempt has begun, and has not ended. In a checkpoint that an owner finds, it was
    /// interrupted.</summary>
    [JsonIgnore]
    public bool IsRunning => Run is { RetryAt: null };

    [JsonIgnore]
    public DateTimeOffset WakeAt => Run?.RetryAt ?? Reopened?[0].DueAt ?? NextRunAt;

    private sealed class VersionedCodec : ICodec<ScheduleState>
    {
        private readonly ICodec<ScheduleState> _json = OwnJson.Of(ScheduleJson.Default.ScheduleState);

        public void Write(ScheduleState value, IBufferWriter<byte> to) => _json.Write(value, to);

        public ScheduleState Read(ReadOnlySpan<byte> from)
        {
            ScheduleState state = _json.Read(from);
            return state.Version == Format
                ? state
                : throw new FormatException($"It has format {state.Version}, and this release reads {Format}.");
        }

        public ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written) =>
            _json.KeepUnknown(stored, written);
    }
}

/// <summary>A run that has begun.</summary>
/// <param name="DueAt">Its occurrence, or when it was requested.</param>
/// <param name="IsManual">Whether it was requested.</param>
internal sealed record OpenRun(DateTimeOffset DueAt, bool IsManual)
{
    /// <summary>Those that began, including interrupted ones.</summary>
    public int Attempts { get; init; }

    /// <summary>The attempts that count towards <see cref="ScheduleOptions.MaxAttempts"/>.</summary>
    public int Failures { get; init; }

    /// <summary>When the first of those attempts ended.</summary>
    public DateTimeOffset? FailingSince { get; init; }

    /// <summary>Of the last attempt that has ended.</summary>
    public string? Error { get; init; }

    /// <summary>Of the last attempt, as are the members below.</summary>
    public DateTimeOffset StartedAt { get; init; }

    public DateTimeOffset? EndedAt { get; init; }

    public string? Member { get; init; }

    /// <summary>Null while an attempt runs.</summary>
    public DateTimeOffset? RetryAt { get; init; }
}

/// <summary>What the outbox held when commands were last added, or had all been tried.</summary>
/// <param name="Count">Of its commands.</param>
/// <param name="SendAt">When they are tried next.</param>
/// <param name="RefusedSince">Null unless a command has been refused since the outbox was last empty.</param>
/// <param name="Error">The latest refusal.</param>
/// <param name="Bytes">Of its commands.</param>
internal sealed record OutboxSummary(
    int Count, DateTimeOffset SendAt, DateTimeOffset? RefusedSince, string? Error, long Bytes = 0);

/// <summary>An expression that was replaced at <paramref name="Until"/>.</summary>
internal sealed record FormerExpression(string Expression, string TimeZone, DateTimeOffset Until);

/// <summary>The reminder of a schedule. It only wakes the owner: the checkpoint says what is due.</summary>
internal sealed record ScheduleDue
{
    public const string TypeName = "ao.schedule.due";
}

/// <summary>The command that requests a manual run.</summary>
internal sealed record ScheduleRunNow
{
    public const string TypeName = "ao.schedule.run";
}

/// <summary>The command that requests the repetition of a failed run.</summary>
internal sealed record ScheduleRetry(DateTimeOffset DueAt)
{
    public const string TypeName = "ao.schedule.retry";
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(ScheduleState))]
[JsonSerializable(typeof(ScheduleDue))]
[JsonSerializable(typeof(ScheduleRunNow))]
[JsonSerializable(typeof(ScheduleRetry))]
[JsonSerializable(typeof(OutboxCommand))]
internal sealed partial class ScheduleJson : JsonSerializerContext;

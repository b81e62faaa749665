using System.Buffers;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.Deciding.Schedules;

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

    /// <summary>Newest first.</summary>
    public ScheduleRunRecord[] History { get; init; } = [];

    /// <summary>Whether an attempt has begun, and has not ended. In a checkpoint that an owner finds, it was
    /// interrupted.</summary>
    [JsonIgnore]
    public bool IsRunning => Run is { RetryAt: null };

    [JsonIgnore]
    public DateTimeOffset WakeAt => Run?.RetryAt ?? NextRunAt;

    private sealed class VersionedCodec : ICodec<ScheduleState>
    {
        private readonly ICodec<ScheduleState> _json =
            ActorOrchestrator.Codec.Json(ScheduleJson.Default.ScheduleState);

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

    /// <summary>Of the last attempt, as are the members below.</summary>
    public DateTimeOffset StartedAt { get; init; }

    public DateTimeOffset? EndedAt { get; init; }

    public string? Member { get; init; }

    public string? Error { get; init; }

    /// <summary>Null while an attempt runs.</summary>
    public DateTimeOffset? RetryAt { get; init; }
}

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

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(ScheduleState))]
[JsonSerializable(typeof(ScheduleDue))]
[JsonSerializable(typeof(ScheduleRunNow))]
internal sealed partial class ScheduleJson : JsonSerializerContext;

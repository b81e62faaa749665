using System.Text.Json;

namespace ActorOrchestrator.ChangeCapture.Keys;

/// <summary>What users want of a feed.</summary>
internal sealed record FeedRecord : StoredRecord
{
    /// <summary>Random. It tells a feed from an earlier one of its name, whose checkpoint must not be used.</summary>
    public required string Id { get; init; }

    /// <summary>The file.</summary>
    public required JsonElement Spec { get; init; }

    public bool Paused { get; init; }

    /// <summary>In the order of their numbers. Those that the status has seen are dropped by the next command.
    /// </summary>
    public ImmutableArray<FeedRequest> Requests { get; init; } = [];

    /// <summary>The type of <c>source</c> or <c>sink</c>; empty if it has none.</summary>
    public string TypeOf(string end) =>
        Spec is { ValueKind: JsonValueKind.Object } && Spec.TryGetProperty(end, out JsonElement part)
        && part is { ValueKind: JsonValueKind.Object } && part.TryGetProperty("type", out JsonElement type)
            ? $"{type}".ToLowerInvariant()
            : "";
}

/// <summary>Something to be done once.</summary>
internal sealed record FeedRequest
{
    public long Number { get; init; }

    /// <summary>Whether the feed gives up its position.</summary>
    public bool Restart { get; init; }

    /// <summary>Where it then starts; null for the present end of the log.</summary>
    public string? From { get; init; }

    /// <summary>Rules for the tables whose rows are sent.</summary>
    public ImmutableArray<string> Snapshot { get; init; } = [];

    /// <summary>The GTID of a transaction that is not sent.</summary>
    public string? Skip { get; init; }
}

/// <summary>Who runs a feed.</summary>
/// <param name="Capture">Its member id.</param>
/// <param name="Since">The create revision of its key: a capture that comes back is another one.</param>
internal sealed record AssignmentRecord(string Capture, long Since) : StoredRecord;

/// <summary>A process that takes feeds.</summary>
/// <param name="Sinks">The types that it has.</param>
internal sealed record CaptureRecord(ImmutableArray<string> Sinks) : StoredRecord;

using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Keys;

/// <summary>What users want of a feed.</summary>
internal sealed record FeedRecord : StoredRecord
{
    /// <summary>Random. It tells a feed from an earlier one of its name, whose checkpoint must not be used.</summary>
    public required string Id { get; init; }

    /// <summary>The file.</summary>
    public required JsonElement Spec { get; init; }

    public bool Paused { get; init; }

    /// <summary>The tables that an operator lets the next version drop; null for none.</summary>
    public ImmutableArray<string>? Excluded { get; init; }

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

    /// <summary>Set if <see cref="From"/> was given as an offset of Debezium.</summary>
    public DebeziumOffset? Offset { get; init; }

    /// <summary>Rules for the tables whose rows are sent.</summary>
    public ImmutableArray<string> Snapshot { get; init; } = [];

    /// <summary>The GTID of a transaction that is not sent.</summary>
    public string? Skip { get; init; }
}

/// <summary>Who runs a feed.</summary>
/// <param name="Capture">Its member id.</param>
/// <param name="Since">The create revision of its key: a capture that comes back is another one.</param>
internal sealed record AssignmentRecord(string Capture, long Since) : StoredRecord
{
    /// <summary>When the owner asked the previous capture to hand the feed over; null if there was no handover.
    /// </summary>
    public DateTimeOffset? MovedAt { get; init; }

    /// <summary>The captures that the feed avoids, by their <see cref="Since"/>, so a restart clears the mark.
    /// </summary>
    public ImmutableArray<long>? FailedOn { get; init; }
}

/// <summary>A process that takes feeds.</summary>
/// <param name="Sinks">The types that it has.</param>
internal sealed record CaptureRecord(ImmutableArray<string> Sinks) : StoredRecord
{
    /// <summary>The tables and versions of the feeds that its code declares; null for none.</summary>
    public ImmutableArray<string>? Labels { get; init; }

    /// <summary>Written by the owner; null for none.</summary>
    public ImmutableArray<Handover>? Handovers { get; init; }

    /// <returns>Null if the capture keeps the feed.</returns>
    public Handover? HandoverOf(string feed, long epoch) =>
        Handovers?.FirstOrDefault(one => (one?.Feed, one?.Epoch) == (feed, epoch));
}

/// <summary>Asks a capture to stop a feed, store its checkpoint, and then write the feed's next assignment.</summary>
/// <param name="Feed">The feed.</param>
/// <param name="Epoch">The request is void once the feed has another epoch.</param>
/// <param name="To">The next assignment.</param>
internal sealed record Handover(string Feed, long Epoch, AssignmentRecord To);

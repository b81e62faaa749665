namespace ActorOrchestrator.Activations;

/// <summary>The failures of an activation, for its owner to store.</summary>
internal sealed record FailureSummary
{
    public static FailureSummary None { get; } = new();

    public long Restarts { get; init; }

    /// <summary>All failures, also those without a restart.</summary>
    public long Failures { get; init; }

    /// <summary>The failures that count towards <see cref="JobOptions.MaxAttempts"/>.</summary>
    public int Attempts { get; init; }

    public string? Error { get; init; }

    public DateTimeOffset? FailedAt { get; init; }

    /// <summary>When the consecutive failures began.</summary>
    public DateTimeOffset? FailingSince { get; init; }

    /// <summary>Null unless the activation waits for a restart.</summary>
    public DateTimeOffset? NextTry { get; init; }

    /// <summary>Whether the instance was asked to stop, and does not end.</summary>
    public bool Stuck { get; init; }
}

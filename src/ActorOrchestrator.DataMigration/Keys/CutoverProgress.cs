namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>What an interrupted cutover needs in order to be continued or abandoned.</summary>
internal sealed record CutoverProgress
{
    /// <summary>The servers that it has made read-only.</summary>
    public ImmutableArray<ClosedServer> Closed { get => field.IsDefault ? [] : field; init; }

    /// <summary>Where each source's binlog ended at the final comparison; null until the target is about to be marked.
    /// </summary>
    public ImmutableSortedDictionary<string, string>? Logs { get; init; }

    /// <summary>Whether that comparison has covered everything.</summary>
    public bool IsFullyVerified { get; init; }

    /// <summary>Where the target's binlog ended then, before any of its events ran; null if that is not known.
    /// </summary>
    public string? TargetPosition { get; init; }

    /// <summary>Whether it has begun to start the rollback task. The sources may then lack their triggers and events,
    /// and have that task's writes.</summary>
    public bool StartsRollback { get; init; }
}

/// <summary>A server that a cutover has made read-only.</summary>
/// <param name="Identity">Its server id, UUID, host name and port.</param>
/// <param name="Name">For messages.</param>
/// <param name="WasReadOnly">Whether only <c>super_read_only</c> was off before.</param>
internal sealed record ClosedServer(string Identity, string Name, bool WasReadOnly);

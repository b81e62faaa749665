namespace ActorOrchestrator.Activations;

/// <summary>The command that an entity gets if one that it has sent is given up.</summary>
/// <param name="Kind">Of the sender.</param>
/// <param name="Entity">The sender's id.</param>
internal sealed record FailureNotice(string Kind, string Entity, string Type, byte[] Body)
{
    /// <summary>It travels in a header, which stays in memory while its command waits.</summary>
    public const int MaxBytes = 1024;

    /// <summary>Names a key of the sender, which exists until the command has succeeded, the notice is handled, or the
    /// sender is erased. Null if release 0.6.0 has written the command.</summary>
    public string? Ticket { get; init; }
}

using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Configuration;

/// <summary>A value that somebody has written outside the code.</summary>
/// <param name="Path">Below the orchestrator, such as <c>session-ttl</c> or <c>reactors</c>, <c>Teller</c>,
/// <c>tick-interval</c>.</param>
/// <param name="Text">The value; null for a section, or for what is no text.</param>
/// <param name="Source">Where it stands.</param>
internal sealed record OptionLine(ImmutableArray<string> Path, string? Text, OptionSource Source)
{
    /// <summary>Why it cannot be a value, and what to type; null if nothing speaks against it.</summary>
    public string? Misfit { get; init; }
}

namespace ActorOrchestrator.Keys.Json;

/// <summary>A command or a change needs a member that only another version of the program knows.</summary>
internal sealed class UnknownMemberException(string message) : FormatException(message);
